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
    private final int maxResponseBytes;
    private final AtomicReference<Runnable> cancellation = new AtomicReference<>();

    private ClientCall(long deadlineNs, Map<String, String> metadata, int maxResponseBytes) {
        this.deadlineNs = deadlineNs;
        this.metadata = metadata;
        this.maxResponseBytes = maxResponseBytes;
    }

    /// A call without a timeout.
    public static ClientCall unlimited() {
        return until(Long.MAX_VALUE);
    }

    /// A call that fails with `context deadline exceeded` after `timeout`.
    public static ClientCall within(Duration timeout) {
        return until(System.nanoTime() + timeout.toNanos());
    }

    /// A call with the deadline of another, such as one that a proxy passes on.
    ///
    /// @param deadlineNs on the scale of [System#nanoTime()]; [Long#MAX_VALUE] for none
    public static ClientCall until(long deadlineNs) {
        return new ClientCall(deadlineNs, Map.of(), Integer.MAX_VALUE);
    }

    /// Returns the same call with additional `metadata`; keys are lower-case. A new value
    /// replaces the one that its key had.
    public ClientCall with(Map<String, String> metadata) {
        if (this.metadata.isEmpty()) {
            return new ClientCall(deadlineNs, Map.copyOf(metadata), maxResponseBytes);
        }
        Map<String, String> all = new HashMap<>(this.metadata);
        all.putAll(metadata);
        return new ClientCall(deadlineNs, Map.copyOf(all), maxResponseBytes);
    }

    /// Returns a call that fails with `RESOURCE_EXHAUSTED` instead of receiving a larger message.
    /// Use the result in place of this call; cancelling this call cancels the result too.
    public ClientCall withMaxResponseBytes(int bytes) {
        ClientCall bounded = new ClientCall(deadlineNs, metadata, bytes);
        onCancel(bounded::cancel);
        return bounded;
    }

    /// The maximum size of a response message. The session's limit applies too.
    public int maxResponseBytes() {
        return maxResponseBytes;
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
