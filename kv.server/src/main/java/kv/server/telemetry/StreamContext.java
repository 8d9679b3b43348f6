package kv.server.telemetry;

import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.StatusCode;
import kv.api.service.CallContext;

/// The context of a traced stream. Most clients end a stream by cancelling it, so this ends the
/// spans too.
record StreamContext(CallContext call, SpanEnds ends) implements CallContext {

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
        return call.metadata(key);
    }

    @Override
    public String peer() {
        return call.peer();
    }

    @Override
    public Optional<String> commonName() {
        return call.commonName();
    }

    @Override
    public boolean internal() {
        return call.internal();
    }

    @Override
    public int responseCost() {
        return call.responseCost();
    }

    @Override
    public boolean cancelled() {
        return call.cancelled();
    }

    @Override
    public void onCancel(Runnable action) {
        call.onCancel(() -> {
            ends.end(StatusCode.CANCELED, "context canceled");
            action.run();
        });
    }
}
