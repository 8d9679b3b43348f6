package kv.member.call;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;

/// A call that the member makes itself, with the rights of `root`: for a task, or for a page that
/// needs no login. It has no deadline and is never cancelled. Stateless.
public record InternalCall() implements CallContext {

    @Override
    public boolean internal() {
        return true;
    }

    @Override
    public Executor loop() {
        return Runnable::run;
    }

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
    public boolean cancelled() {
        return false;
    }

    @Override
    public void onCancel(Runnable action) {
        // ignored: the call is never cancelled
    }
}
