package kv.api.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/// The context of a call on the client's side: timeout, metadata and cancellation. Thread-safe.
public final class ClientCall implements CallContext {

    private static final Runnable CANCELLED = () -> { };

    private final long deadlineNs;
    private final Map<String, String> metadata;
    private final AtomicReference<Runnable> cancellation = new AtomicReference<>();

    private ClientCall(long deadlineNs, Map<String, String> metadata) {
        this.deadlineNs = deadlineNs;
        this.metadata = metadata;
    }

    /// A call without a timeout.
    public static ClientCall unlimited() {
        return new ClientCall(Long.MAX_VALUE, Map.of());
    }

    /// A call that fails with `context deadline exceeded` after `timeout`.
    public static ClientCall within(Duration timeout) {
        return new ClientCall(System.nanoTime() + timeout.toNanos(), Map.of());
    }

    /// A call with the deadline of another, such as one that a proxy passes on.
    ///
    /// @param deadlineNs on the scale of [System#nanoTime()]; [Long#MAX_VALUE] for none
    public static ClientCall until(long deadlineNs) {
        return new ClientCall(deadlineNs, Map.of());
    }

    /// Returns the same call with additional `metadata`; keys are lower-case. A new value
    /// replaces the one that its key had.
    public ClientCall with(Map<String, String> metadata) {
        if (this.metadata.isEmpty()) {
            return new ClientCall(deadlineNs, Map.copyOf(metadata));
        }
        Map<String, String> all = new HashMap<>(this.metadata);
        all.putAll(metadata);
        return new ClientCall(deadlineNs, Map.copyOf(all));
    }

    /// All metadata; the protocol sends it with the request.
    public Map<String, String> metadata() {
        return metadata;
    }

    /// Cancels the call. Does nothing if it has already ended.
    public void cancel() {
        Runnable action = cancellation.getAndSet(CANCELLED);
        if (action != null && action != CANCELLED) {
            action.run();
        }
    }

    @Override
    public Executor loop() {
        return Runnable::run;
    }

    @Override
    public long deadlineNs() {
        return deadlineNs;
    }

    @Override
    public Optional<String> metadata(String key) {
        return Optional.ofNullable(metadata.get(key));
    }

    @Override
    public String peer() {
        return "";
    }

    @Override
    public boolean cancelled() {
        return cancellation.get() == CANCELLED;
    }

    @Override
    public void onCancel(Runnable action) {
        if (!cancellation.compareAndSet(null, action)) {
            action.run();
        }
    }
}
