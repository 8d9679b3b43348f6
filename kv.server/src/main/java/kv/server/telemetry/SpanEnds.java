package kv.server.telemetry;

import java.util.Optional;
import kv.api.KvException;
import kv.api.StatusCode;

/// Ends the spans of a call when it is answered. Any thread; only the first call has an effect.
final class SpanEnds {

    private static final String STATUS = "rpc.response.status_code";

    private final Span call;
    private Optional<Span> execution;
    private boolean ended;

    /// @param call span of the whole call
    /// @param execution span of the current request; empty if it is not traced
    SpanEnds(Span call, Optional<Span> execution) {
        this.call = call;
        this.execution = execution;
    }

    /// Called when the next request of a stream begins. Ends the span of the previous one.
    synchronized void next(Optional<Span> request) {
        answered();
        execution = request;
    }

    /// Called when a request has been answered. Ends its span.
    synchronized void answered() {
        execution.ifPresent(Span::end);
        execution = Optional.empty();
    }

    void complete() {
        end(StatusCode.OK, "");
    }

    void fail(KvException refusal) {
        end(refusal.status(), refusal.getMessage());
    }

    synchronized void end(StatusCode status, String error) {
        if (!ended) {
            ended = true;
            answered();
            call.set(STATUS, status == StatusCode.CANCELED ? "CANCELLED" : status.name());
            call.fail(status, error);
            call.end();
        }
    }
}
