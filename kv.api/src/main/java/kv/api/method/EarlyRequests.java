package kv.api.method;

import com.google.protobuf.MessageLite;
import java.util.ArrayDeque;
import kv.api.service.RequestSink;

/// Buffers the first requests of a stream until its service is called. Confined to the call's event
/// loop.
///
/// @param <Q> the request message
final class EarlyRequests<Q extends MessageLite> implements RequestSink<Q> {

    /// Maximum size of the buffered requests in bytes. Above it, the protocol stops reading
    /// requests from the connection.
    private static final int MAX_BYTES = 64 * 1024;
    /// The heap of a request besides its encoded fields.
    private static final int REQUEST_BYTES = 64;

    private final ArrayDeque<Q> waiting = new ArrayDeque<>(0);
    private int waitingBytes;
    private RequestSink<Q> service;
    private boolean halfClosed;

    /// Passes the buffered requests to the service, and all later ones directly.
    void passTo(RequestSink<Q> opened) {
        service = opened;
        while (!waiting.isEmpty()) {
            opened.next(waiting.remove());
        }
        if (halfClosed) {
            opened.halfClosed();
        }
    }

    /// Where the protocol should send requests: the service if it was already called, otherwise
    /// this buffer.
    RequestSink<Q> sink() {
        return service == null ? this : service;
    }

    @Override
    public void next(Q request) {
        if (service == null) {
            waiting.add(request);
            waitingBytes += REQUEST_BYTES + request.getSerializedSize();
        } else {
            service.next(request);
        }
    }

    @Override
    public boolean takesMore() {
        return service == null ? waitingBytes < MAX_BYTES : service.takesMore();
    }

    @Override
    public void halfClosed() {
        halfClosed = true;
        if (service != null) {
            service.halfClosed();
        }
    }
}
