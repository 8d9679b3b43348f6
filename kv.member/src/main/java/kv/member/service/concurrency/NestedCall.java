package kv.member.service.concurrency;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;
import kv.member.call.CleanUpCall;
import kv.member.call.KeptLogin;
import kv.member.call.UndoableCall;

/// A call to one of this member's services, made on behalf of a client's call. It has the same
/// caller and event loop, and can be cancelled separately. Confined to that event loop, except
/// [#cancelled].
sealed class NestedCall implements CallContext {

    private final CallContext whole;
    private final KeptLogin login;
    /// Whether it continues when the client gives up.
    private final boolean detached;
    private Runnable onCancel;
    private volatile boolean ended;

    private static final class CleanUp extends NestedCall implements CleanUpCall {

        private final boolean mayArriveLate;

        CleanUp(CallContext whole, boolean mayArriveLate) {
            super(whole, new KeptLogin(), true);
            this.mayArriveLate = mayArriveLate;
        }

        @Override
        public boolean mayArriveLate() {
            return mayArriveLate;
        }

        @Override
        public boolean internal() {
            return true;
        }
    }

    private static final class Undoable extends NestedCall implements UndoableCall {

        Undoable(CallContext whole, KeptLogin login) {
            super(whole, login, false);
        }
    }

    private NestedCall(CallContext whole, KeptLogin login, boolean detached) {
        this.whole = whole;
        this.login = login;
        this.detached = detached;
    }

    /// Creates a call that is given up with the client's call.
    static NestedCall within(CallContext whole, KeptLogin login) {
        return new NestedCall(whole, login, false);
    }

    /// Like [#within], for a write whose result is needed even if the client gives up.
    static NestedCall undoable(CallContext whole, KeptLogin login) {
        return new Undoable(whole, login);
    }

    /// Creates a call without a deadline, which only [#end] cancels.
    static NestedCall detached(CallContext whole, KeptLogin login) {
        return new NestedCall(whole, login, true);
    }

    /// Creates a detached call with the member's own rights.
    static NestedCall cleanUp(CallContext whole, boolean mayArriveLate) {
        return new CleanUp(whole, mayArriveLate);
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
    public <T> Optional<T> attachment(Class<T> type) {
        return Optional.of(login).filter(type::isInstance).map(type::cast);
    }

    @Override
    public Executor loop() {
        return whole.loop();
    }

    @Override
    public long deadlineNs() {
        return detached ? Long.MAX_VALUE : whole.deadlineNs();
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
        return ended || !detached && whole.cancelled();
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
