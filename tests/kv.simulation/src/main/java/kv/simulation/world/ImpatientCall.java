package kv.simulation.world;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;

/// A call that its client may give up. Its deadline passes without a cancellation, as it does while
/// a protocol's timer is late.
public final class ImpatientCall implements CallContext {

    private final CallContext delegate;
    private final long deadlineNs;
    private final ClientCall cancellation = ClientCall.unlimited();

    /// @param delegate the wrapped call, which supplies the caller and the event loop
    /// @param deadlineNs the deadline by the member's clock; [Long#MAX_VALUE] for none
    public ImpatientCall(CallContext delegate, long deadlineNs) {
        this.delegate = delegate;
        this.deadlineNs = deadlineNs;
    }

    /// Cancels the call.
    public void cancel() {
        cancellation.cancel();
    }

    /// The wrapped call, without this call's deadline and cancellation.
    public CallContext delegate() {
        return delegate;
    }

    @Override
    public Executor loop() {
        return delegate.loop();
    }

    @Override
    public long deadlineNs() {
        return deadlineNs;
    }

    @Override
    public Optional<String> metadata(String key) {
        return delegate.metadata(key);
    }

    @Override
    public String peer() {
        return delegate.peer();
    }

    @Override
    public Optional<String> commonName() {
        return delegate.commonName();
    }

    @Override
    public boolean cancelled() {
        return cancellation.cancelled();
    }

    @Override
    public void onCancel(Runnable action) {
        cancellation.onCancel(action);
    }
}
