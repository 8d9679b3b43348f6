package kv.member.service.concurrency;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;

/// A call to one of this member's services, made on behalf of a client's call. It has the same
/// caller and event loop, but can be cancelled separately. Confined to that event loop.
final class NestedCall implements CallContext {

    private final CallContext whole;
    private Runnable onCancel;
    private boolean ended;

    NestedCall(CallContext whole) {
        this.whole = whole;
    }

    /// Cancels this call, but not the client's call. Does nothing if it has already ended.
    void end() {
        if (!ended) {
            ended = true;
            if (onCancel != null) {
                onCancel.run();
            }
        }
    }

    @Override
    public Executor loop() {
        return whole.loop();
    }

    @Override
    public long deadlineNs() {
        return whole.deadlineNs();
    }

    @Override
    public Optional<String> metadata(String key) {
        return whole.metadata(key);
    }

    @Override
    public String peer() {
        return whole.peer();
    }

    @Override
    public Optional<String> commonName() {
        return whole.commonName();
    }

    @Override
    public boolean internal() {
        return whole.internal();
    }

    @Override
    public boolean cancelled() {
        return ended;
    }

    @Override
    public void onCancel(Runnable action) {
        if (ended) {
            action.run();
        } else {
            onCancel = action;
        }
    }
}
