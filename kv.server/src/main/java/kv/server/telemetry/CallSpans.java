package kv.server.telemetry;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.call.CallTrace;

/// The span of one call, and within it one for the execution of each request, which ends with the
/// next response. Any thread.
final class CallSpans implements CallTrace {

    private static final String STATUS_ATTRIBUTE = "rpc.response.status_code";

    private final Span call;
    private final boolean streamed;
    private Optional<Span> execution = Optional.empty();
    private boolean ended;

    /// @param streamed whether the response is a stream
    CallSpans(Span call, boolean streamed) {
        this.call = call;
        this.streamed = streamed;
    }

    @Override
    public synchronized void onRequest(MessageLite request) {
        onResponse();
        execution = Execution.of(request, streamed)
                .map(what -> call.child(what.name(), what.attributes()));
    }

    @Override
    public synchronized void onResponse() {
        execution.ifPresent(Span::end);
        execution = Optional.empty();
    }

    @Override
    public synchronized void end(KvException refusal) {
        if (ended) {
            return;
        }
        ended = true;
        onResponse();
        StatusCode status = refusal == null ? StatusCode.OK : refusal.status();
        call.set(STATUS_ATTRIBUTE, status == StatusCode.CANCELED ? "CANCELLED" : status.name());
        call.fail(status, refusal == null ? "" : refusal.getMessage());
        call.end();
    }
}
