package kv.api.method;

import com.google.protobuf.MessageLite;
import java.util.function.UnaryOperator;
import kv.api.service.RequestSink;

/// Passes each request of a stream to a step of the call gate, and its result to the service.
///
/// @param <Q> the request message
record GatedRequestSink<Q extends MessageLite>(UnaryOperator<Q> gate, RequestSink<Q> service)
        implements RequestSink<Q> {

    @Override
    public void next(Q request) {
        service.next(gate.apply(request));
    }

    @Override
    public boolean takesMore() {
        return service.takesMore();
    }

    @Override
    public void halfClosed() {
        service.halfClosed();
    }

    @Override
    public boolean outlivesRequests() {
        return service.outlivesRequests();
    }
}
