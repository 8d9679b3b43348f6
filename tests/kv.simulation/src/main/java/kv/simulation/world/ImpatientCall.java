package kv.simulation.world;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;

/// A call that its client may give up. Its deadline passes without a cancellation, as it does while
/// a protocol's timer is late.
public final class ImpatientCall implements CallContext {

    private final CallContext patient;
    private final long deadlineNs;
    private final ClientCall cancellation = ClientCall.unlimited();

    /// @param patient the wrapped call, which supplies the caller and the event loop
    /// @param deadlineNs the deadline by the member's clock; [Long#MAX_VALUE] for none
    public ImpatientCall(CallContext patient, long deadlineNs) {
        this.patient = patient;
        this.deadlineNs = deadlineNs;
    }

    /// Cancels the call.
    public void cancel() {
        cancellation.cancel();
    }

    /// The wrapped call, without this call's deadline and cancellation.
    public CallContext patient() {
        return patient;
    }

    @Override
    public Executor loop() {
        return patient.loop();
    }

    @Override
    public long deadlineNs() {
        return deadlineNs;
    }

    @Override
    public Optional<String> metadata(String key) {
        return patient.metadata(key);
    }

    @Override
    public String peer() {
        return patient.peer();
    }

    @Override
    public Optional<String> commonName() {
        return patient.commonName();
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
