package kv.plugin.api.v2.member;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import kv.api.service.CallContext;

/// A call that this plugin makes on behalf of the member itself, with the permissions of root. The
/// client's permission was checked before. Immutable, except that it can be cancelled.
public final class MemberCall implements CallContext {

    private final Executor loop;
    private final BooleanSupplier givenUp;
    private Runnable onCancel = () -> { };
    private boolean cancelled;

    /// @param loop the executor that runs the callbacks for responses
    /// @param givenUp whether a client for which the call is made has left
    MemberCall(Executor loop, BooleanSupplier givenUp) {
        this.loop = loop;
        this.givenUp = givenUp;
    }

    @Override
    public boolean internal() {
        return true;
    }

    @Override
    public Executor loop() {
        return loop;
    }

    /// Returns no deadline, because the services have their own time limits.
    @Override
    public long deadlineNs() {
        return Long.MAX_VALUE;
    }

    @Override
    public Optional<String> metadata(String key) {
        return Optional.empty();
    }

    @Override
    public String peer() {
        return "";
    }

    @Override
    public synchronized boolean cancelled() {
        return cancelled || givenUp.getAsBoolean();
    }

    @Override
    public void onCancel(Runnable action) {
        synchronized (this) {
            if (!cancelled) {
                onCancel = action;
                return;
            }
        }
        action.run();
    }

    /// Cancels the call.
    public void cancel() {
        Runnable action;
        synchronized (this) {
            cancelled = true;
            action = onCancel;
            onCancel = () -> { };
        }
        action.run();
    }
}
