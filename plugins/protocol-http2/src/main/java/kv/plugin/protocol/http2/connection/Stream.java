package kv.plugin.protocol.http2.connection;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import kv.plugin.protocol.http2.connection.Counts.Reason;
import kv.plugin.protocol.http2.header.Fields;
import kv.transport.netty.Stall;

/// One request and its response. Subclasses implement gRPC calls and HTTP exchanges. Confined to
/// the connection's event loop.
///
/// The connection calls [#begin] once, then [#received] for each piece of the body. The subclass
/// may respond at any time by [#sendHead], [#sendData] and [#sendEnd]. [#closed] is the last call:
/// the response is complete, the stream was reset, or the connection has ended.
public abstract class Stream {

    private static final System.Logger LOG = System.getLogger(Stream.class.getName());

    private final Connection connection;
    private int id;
    private Sending sending;
    private StreamReceiveState receiving;
    private final Stall stall = new Stall();
    private boolean requestEnded;
    private boolean responseBegun;
    private boolean responseEnded;
    private boolean closed;

    /// Creates a stream that is not yet in the connection's table.
    protected Stream(Connection connection) {
        this.connection = connection;
    }

    final void attach(int streamId, long sendWindow, StreamReceiveState request) {
        id = streamId;
        receiving = request;
        sending = new Sending(sendWindow);
    }

    /// Called once, before all other methods, when the request's header fields have arrived.
    ///
    /// @param ended whether the request has no body
    protected abstract void begin(boolean ended);

    /// Called for each piece of the request's body. The buffer is only valid during the call.
    ///
    /// @param ended whether this is the last piece, which may be empty
    protected abstract void received(ByteBuf data, boolean ended);

    /// Called when the stream has ended.
    ///
    /// @param complete whether the whole response was sent; false if the stream was reset or the
    ///         connection ended before that
    protected abstract void closed(boolean complete);

    /// The receive side, where the subclass reserves memory for a large request.
    protected final StreamReceiveState receiving() {
        return receiving;
    }

    /// Called by the subclass when the memory that its request uses without a reservation has
    /// changed. The header fields do not count.
    ///
    /// @return false if too many requests wait, so that this one must be refused
    protected final boolean keep(long bytes) {
        if (closed || receiving.setUnreservedBytes(bytes)) {
            return true;
        }
        connection.counts().refused(Reason.REQUEST_MEMORY);
        return false;
    }

    /// Whether the stream's receive window may be enlarged. While this is false, the client can
    /// only use the rest of the window.
    protected boolean takesData() {
        return true;
    }

    /// Number of bytes that have memory and have not arrived yet. The window is opened for all of
    /// them.
    protected int expectedBytes() {
        return 0;
    }

    /// Called when the client has stalled in the middle of a request whose memory others wait for.
    /// Must end the response.
    protected void requestStalled() {
        reset(Http2Error.ENHANCE_YOUR_CALM);
    }

    /// Whether the stream continues until the client or the server stops. A shutdown does not wait
    /// for it.
    protected boolean endless() {
        return false;
    }

    /// Whether the response may wait for any time, as that to a request for a lock. A shutdown
    /// waits for it only briefly.
    protected boolean mayIdle() {
        return false;
    }

    /// The deadline of the response on the clock of [System#nanoTime()]; [Long#MAX_VALUE] for none.
    protected long deadlineNs() {
        return Long.MAX_VALUE;
    }

    /// The bytes of the response that are known and not sent yet.
    protected long unsentBytes() {
        return sending.bytes();
    }

    /// Called when the deadline has passed and the stream is still open.
    protected void expired() {
        // nothing to do: by default a response has no deadline
    }

    /// Makes the connection call [#expired()] at `deadlineNs`.
    protected final void expireAt(long deadlineNs) {
        connection.deadlines().add(deadlineNs);
    }

    /// Called when queued bytes of the response have been sent.
    protected void sentWaiting(int bytes) {
        // ignored by default: only needed by streams with backpressure
    }

    /// The connection to which the stream belongs.
    public final Connection connection() {
        return connection;
    }

    final int id() {
        return id;
    }

    final Sending sending() {
        return sending;
    }

    /// Whether the response is complete, or the stream was closed before that.
    protected final boolean isClosed() {
        return closed || responseEnded;
    }

    /// Sends the response's header fields.
    ///
    /// @param end whether the response has no body
    protected final void sendHead(Fields fields, boolean end) {
        if (isClosed()) {
            return;
        }
        responseBegun = true;
        connection.outbound().headers(id, fields, end);
        if (end) {
            responseEnded = true;
            connection.responseEnded(this);
        }
    }

    /// Whether `length` bytes can be written with [#writeData] now, as one frame.
    protected final boolean fits(int length) {
        return connection.outbound().fits(sending, length);
    }

    /// Whether queued bytes must wait until the client enlarges the stream's window.
    protected final boolean exceedsWindow() {
        return sending.bytes() > Math.max(0, sending.window());
    }

    /// Starts a frame of the response body, whose length must have been checked with [#fits].
    ///
    /// @return the buffer; the caller must immediately write exactly `length` bytes to it
    protected final ByteBuf writeData(int length) {
        return connection.outbound().data(this, length, false);
    }

    /// Queues a piece of the body, to be sent as flow control permits, and takes ownership of it.
    protected final void sendData(ByteBuf bytes) {
        if (isClosed() || !bytes.isReadable()) {
            bytes.release();
        } else {
            connection.outbound().enqueue(this, bytes);
        }
    }

    /// Ends the response after the queued bytes.
    ///
    /// @param trailers the trailers; null if there are none
    protected final void sendEnd(Fields trailers) {
        if (isClosed()) {
            return;
        }
        responseEnded = true;
        sending.end(trailers);
        if (sending.isEmpty()) {
            finishNow(trailers);
        }
    }

    private void finishNow(Fields trailers) {
        if (trailers == null) {
            connection.outbound().frame(Http2FrameTypes.DATA, 1, id, 0);
        } else {
            connection.outbound().headers(id, trailers, true);
        }
        connection.responseEnded(this);
    }

    /// Called when the last queued bytes were sent. Ends the response.
    final void finish() {
        if (sending.trailers() != null) {
            connection.outbound().headers(id, sending.trailers(), true);
        }
        connection.responseEnded(this);
    }

    /// Resets the stream with an error code.
    protected final void reset(Http2Error error) {
        if (!closed) {
            connection.reset(this, error);
        }
    }

    /// Resets the stream at its deadline, unless it has ended. The client has made no error.
    protected final void resetExpired() {
        if (!closed) {
            connection.expire(this);
        }
    }

    final void close(boolean complete) {
        if (!closed) {
            closed = true;
            receiving.close();
            connection.held().remove(this);
            connection.outbound().discard(this);
            closed(complete);
        }
    }

    final boolean responseBegun() {
        return responseBegun;
    }

    final boolean requestEnded() {
        return requestEnded;
    }

    /// Sends a WINDOW_UPDATE if the client should send more than its window permits.
    protected final void giveBackWindow() {
        int increment = requestEnded || isClosed() || !takesData()
                ? 0 : receiving.enlargeWindow(expectedBytes());
        if (increment > 0) {
            connection.outbound().frame(Http2FrameTypes.WINDOW_UPDATE, 0, id, Integer.BYTES)
                    .writeInt(increment);
        }
    }

    /// Called when the client has sent or was sent bytes.
    final void moved(int bytes) {
        stall.moved(bytes);
    }

    /// Ends the stream if it stalls while others wait for its memory. Called once a second.
    ///
    /// @param takenBytes what the client has read of all streams since the last call
    final void tick(long takenBytes) {
        if (!sending.isEmpty() && sending.window() > 0) {
            stall.moved(takenBytes); // the stream only waits for its turn
        }
        boolean unread = !sending.isEmpty() && connection.outbound().queued().holdsScarceMemory();
        if (closed || !stall.tick(unread || receiving.holdsScarceMemory())) {
            return;
        }
        LOG.log(System.Logger.Level.WARNING, "ended a call of " + connection.peer() + ", which "
                + (unread ? "does not read its response" : "does not send its request")
                + " while other clients wait for memory");
        connection.counts().refused(Reason.STALLED);
        if (unread) {
            reset(Http2Error.INTERNAL_ERROR); // at this code etcd's client resumes a watch
        } else {
            receiving.release();
            requestStalled();
        }
    }

    /// Passes a piece of the body to the subclass.
    ///
    /// @return false if the length of the body does not match the request's `content-length`
    final boolean receive(ByteBuf data, boolean ended) {
        if (!receiving.countBodyBytes(data.readableBytes(), ended)) {
            return false;
        }
        moved(data.readableBytes());
        requestEnded = ended;
        received(data, ended);
        return true;
    }

    final void start(boolean ended) {
        requestEnded = ended;
        begin(ended);
    }
}
