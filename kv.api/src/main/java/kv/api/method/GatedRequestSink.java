package kv.api.method;

import com.google.protobuf.MessageLite;
import java.util.function.Consumer;
import kv.api.service.RequestSink;

/// Passes each request of a stream to the call gate first, and then to the service.
///
/// @param <Q> the request message
record GatedRequestSink<Q extends MessageLite>(Consumer<MessageLite> gate, RequestSink<Q> service)
        implements RequestSink<Q> {

    @Override
    public void next(Q request) {
        gate.accept(request);
        service.next(request);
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
