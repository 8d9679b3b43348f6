package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.Route;
import kv.api.service.RequestSink;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.header.RequestHead;

/// A call with a stream of requests and a stream of responses. While the service accepts no more
/// requests, those that arrive are buffered, and flow control stops the client.
final class BidirectionalCall<Q extends MessageLite, R extends MessageLite>
        extends StreamingCall<Q, R> {

    private final Route.OfBidirectional<?, Q, R> route;
    private RequestSink<Q> sink;
    private boolean admitted;
    private boolean readScheduled;

    BidirectionalCall(Connection connection, RequestHead head, ServedMethod<Q, R> method,
            Route.OfBidirectional<?, Q, R> route) {
        super(connection, head, method);
        this.route = route;
    }

    @Override
    void opened() {
        sink = route.open(this, this);
    }

    @Override
    public void onAdmitted() {
        admitted = true;
        sent();
    }

    @Override
    void request(Q request, byte[] encoded) {
        sink.next(request);
        receiving().release();
    }

    @Override
    boolean takesRequests() {
        return admitted && sink.takesMore();
    }

    @Override
    protected boolean endless() {
        return true;
    }

    /// Reads on in another task, because the service is still in the method that sends.
    @Override
    void sent() {
        if (!readScheduled && (hasUnread() || midMessage())) {
            readScheduled = true;
            connection().loop().execute(this::resumed);
        }
    }

    @Override
    void resumed() {
        readScheduled = false;
        readOn();
    }

    @Override
    void requestsEnded() {
        if (midMessage()) {
            throw new KvException(StatusCode.INTERNAL, "unexpected EOF");
        }
        sink.halfClosed();
        if (sink.outlivesRequests() && !isClosed()) {
            connection().halfClosed().add(this, this::endHalfClosed);
        }
    }

    private void endHalfClosed() {
        fail(new KvException(StatusCode.RESOURCE_EXHAUSTED,
                "more than " + connection().halfClosed().maxStreams()
                        + " half-closed streams on this connection"));
    }
}
