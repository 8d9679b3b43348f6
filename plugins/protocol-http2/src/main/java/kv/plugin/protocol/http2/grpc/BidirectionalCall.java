package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.Route;
import kv.api.service.RequestSink;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.connection.HalfClosedStreams;
import kv.plugin.protocol.http2.header.RequestHead;

/// A call with a stream of requests and a stream of responses. While the service accepts no more
/// requests, those that arrive are buffered here, and flow control stops the client.
final class BidirectionalCall<Q extends MessageLite, R extends MessageLite>
        extends StreamingCall<Q, R> {

    private final Route.OfBidirectional<?, Q, R> route;
    private RequestSink<Q> sink;
    private ByteBuf unread = Unpooled.EMPTY_BUFFER;
    private boolean reading;
    private boolean readScheduled;
    private boolean requestsOver;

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
    void request(Q request) {
        sink.next(request);
    }

    @Override
    boolean takesRequests() {
        return sink.takesMore();
    }

    @Override
    protected boolean endless() {
        return true;
    }

    @Override
    protected boolean takesData() {
        return !unread.isReadable();
    }

    @Override
    protected void received(ByteBuf data, boolean ended) {
        requestsOver |= ended;
        if (!unread.isReadable()) {
            read(data);
        }
        if (isClosed()) {
            return;
        }
        if (data.isReadable()) {
            addUnread(data);
        }
        try {
            checkMemory();
        } catch (KvException e) {
            fail(e);
        }
    }

    /// Appends bytes of the request stream to the buffer. The buffer contains at most one receive
    /// window, because the window is only enlarged again when all of the buffer is read. The array
    /// doubles when it is full, so that many small frames cost no more than a few large ones.
    private void addUnread(ByteBuf data) {
        if (!unread.isReadable()) {
            unread = Unpooled.buffer(data.readableBytes());
        }
        unread.writeBytes(data);
    }

    @Override
    long keptBytes() {
        return super.keptBytes() + unread.capacity();
    }

    private void read(ByteBuf data) {
        reading = true;
        try {
            readRequests(data);
            if (requestsOver && !data.isReadable() && !isClosed()) {
                requestsOver = false;
                requestsEnded();
            }
        } catch (RuntimeException e) {
            fail(e);
        } finally {
            reading = false;
        }
    }

    /// Reads on in another task, because the service is still in the method that sends.
    @Override
    void sent() {
        if (!reading && !readScheduled && unread.isReadable()) {
            readScheduled = true;
            connection().loop().execute(this::resumed);
        }
    }

    @Override
    void resumed() {
        readScheduled = false;
        if (unread.isReadable() && !isClosed()) {
            read(unread);
            if (!unread.isReadable()) {
                unread = Unpooled.EMPTY_BUFFER;
            }
            keep(keptBytes());
            giveBackWindow();
        }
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
                "more than " + HalfClosedStreams.MAX_STREAMS
                        + " half-closed streams on this connection"));
    }
}
