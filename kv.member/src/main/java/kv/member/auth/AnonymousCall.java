package kv.member.auth;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;

/// Hides the metadata of a call, so that a token in it is ignored.
record AnonymousCall(CallContext call) implements CallContext {

    @Override
    public Executor loop() {
        return call.loop();
    }

    @Override
    public long deadlineNs() {
        return call.deadlineNs();
    }

    @Override
    public Optional<String> metadata(String key) {
        return Optional.empty();
    }

    @Override
    public String peer() {
        return call.peer();
    }

    @Override
    public boolean cancelled() {
        return call.cancelled();
    }

    @Override
    public void onCancel(Runnable action) {
        call.onCancel(action);
    }
}
