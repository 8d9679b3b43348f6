package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.meter.GrpcMethodMetrics;
import kv.api.method.ElementLimit;
import kv.api.service.CallContext;
import kv.api.spi.memory.MemoryBudget;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.connection.Stream;
import kv.plugin.protocol.http2.header.RequestHead;

/// One gRPC call: the HTTP/2 stream, and the call context for the service. Frames and timeouts
/// arrive on the connection's event loop. The service may respond from any thread, one at a time;
/// each step is then moved to the event loop.
///
/// @param <Q> the request message
/// @param <R> the response message
abstract sealed class Call<Q extends MessageLite, R extends MessageLite> extends Stream
        implements CallContext permits UnaryCall, StreamingCall {

    /// Number of queued bytes above which a call is not ready for another message or part.
    static final int AHEAD_BYTES = 128 * 1024;

    private static final System.Logger LOG = System.getLogger(Call.class.getName());
    private static final AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");
    private static final AsciiString ENCODING = AsciiString.cached("grpc-encoding");
    private static final int PREFIX_BYTES = 5;

    private final ServedMethod<Q, R> method;
    private final RequestHead head;
    private final MessageReader reader;
    private final boolean compresses;
    /// What has arrived while the call takes no requests. At most one receive window, because that
    /// is only enlarged again when all of it is read.
    private ByteBuf unread = Unpooled.EMPTY_BUFFER;
    /// Whether the client has half-closed the stream, and the call has not been told yet.
    private boolean requestsOver;
    private long deadlineNs = Long.MAX_VALUE;
    private long startNs;
    private boolean begun;
    private boolean counted;
    /// The service's callback for a cancelled call. Guarded by this object's lock.
    private Runnable cancellation;
    /// Whether the call has ended. Written only under this object's lock.
    private volatile boolean gone;

    Call(Connection connection, RequestHead head, ServedMethod<Q, R> method) {
        super(connection);
        this.method = method;
        this.head = head;
        reader = new MessageReader(method.maxMessageBytes());
        AsciiString encoding = head.get(ENCODING);
        compresses = encoding != null && encoding.contentEquals("gzip");
    }

    @Override
    protected final void begin(boolean ended) {
        startNs = System.nanoTime();
        counts().startedCalls().increment();
        try {
            checkEncoding();
            setDeadline();
            opened();
            if (ended && !isClosed()) {
                requestsEnded();
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private void checkEncoding() {
        AsciiString encoding = head.get(ENCODING);
        if (encoding != null && !compresses && !encoding.contentEquals("identity")
                && !encoding.isEmpty()) {
            throw new KvException(StatusCode.UNIMPLEMENTED,
                    "grpc: Decompressor is not installed for grpc-encoding "
                            + CallStatus.quoted(encoding));
        }
    }

    private void setDeadline() {
        AsciiString timeout = head.get(TIMEOUT);
        if (timeout == null) {
            return;
        }
        long ns = Timeout.ns(timeout);
        if (ns == 0) {
            throw new KvException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
        }
        long at = System.nanoTime() + ns;
        deadlineNs = at < 0 ? Long.MAX_VALUE : at;
        expireAt(deadlineNs);
    }

    /// Called when the client has opened the stream.
    void opened() {
        // nothing to do by default: only needed by bidirectional calls
    }

    /// Called for each request message.
    ///
    /// @param encoded what a call keeps if the request must wait, because its size is known
    abstract void request(Q request, byte[] encoded);

    /// Called when the client has half-closed the stream.
    abstract void requestsEnded();

    /// Whether the call accepts another request message.
    boolean takesRequests() {
        return true;
    }

    @Override
    protected final void received(ByteBuf data, boolean ended) {
        requestsOver |= ended;
        if (!unread.isReadable()) {
            read(data);
        }
        if (data.isReadable() && !isClosed()) {
            // The array doubles, so that many small frames cost no more than a few large ones.
            unread = (unread.isReadable() ? unread : Unpooled.buffer(data.readableBytes()))
                    .writeBytes(data);
        }
        checkMemory();
    }

    /// Continues with the requests that have arrived while the call took none.
    final void readOn() {
        ByteBuf data = unread;
        read(data);
        if (!data.isReadable() || isClosed()) {
            unread = Unpooled.EMPTY_BUFFER;
        }
        checkMemory();
        giveBackWindow();
    }

    final boolean hasUnread() {
        return unread.isReadable();
    }

    @Override
    protected final boolean takesData() {
        return !unread.isReadable();
    }

    @Override
    protected final int expectedBytes() {
        return reader.missingBytes();
    }

    private void read(ByteBuf data) {
        try {
            while (!isClosed() && takesRequests() && readRequest(data)) {
                continue;
            }
            if (requestsOver && !data.isReadable() && !receiving().waitsForMemory()
                    && !isClosed()) {
                requestsOver = false;
                requestsEnded();
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /// Reads the next request and passes it on.
    ///
    /// @return false if it has not arrived completely, or waits for memory
    private boolean readRequest(ByteBuf data) {
        if (!reader.readPrefix(data) || reader.length() > MemoryBudget.FREE_BYTES && !reserve()) {
            return false;
        }
        byte[] message = reader.readBody(data);
        byte[] plain = message == null || !reader.compressed() ? message : expand(message);
        if (plain == null) {
            return false;
        }
        Q request = decode(plain);
        long neededBytes = ServedMethod.neededBytes(request, plain.length);
        if (ElementLimit.operationBytes(request) > ElementLimit.FREE_OPERATION_BYTES
                && !receiving().reserve(neededBytes, this::readOn)) {
            return false;
        }
        reader.next();
        counts().onMessageReceived(message.length);
        if (receiving().hasReservation()) {
            receiving().resize(neededBytes);
        }
        request(request, plain);
        return true;
    }

    final Q decode(byte[] encoded) {
        return Messages.decode(method.route().method().requests(), encoded);
    }

    /// Reserves memory for the current request. A compressed one may have any size.
    private boolean reserve() {
        long length = reader.compressed() ? method.maxMessageBytes() : reader.length();
        return receiving().reserve(method.expectedBytes(length), this::readOn);
    }

    /// Decompresses a request. Returns null if it is large and waits for memory.
    private byte[] expand(byte[] message) {
        if (!compresses) {
            throw new KvException(StatusCode.INTERNAL,
                    "grpc: compressed flag set with identity or empty encoding");
        }
        byte[] small = Gzip.expand(message, MemoryBudget.FREE_BYTES);
        if (small != null || !reserve()) {
            return small;
        }
        int maxBytes = method.maxMessageBytes();
        byte[] plain = Gzip.expand(message, maxBytes);
        if (plain == null) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED,
                    "grpc: received message after decompression larger than max " + maxBytes);
        }
        return plain;
    }

    /// Memory in bytes of a complete request that was not passed to the service yet.
    long heldBytes() {
        return 0;
    }

    /// Refuses the call if the requests that have no reservation take too much memory.
    final void checkMemory() {
        long unreserved = receiving().hasReservation() ? 0 : reader.keptBytes() + heldBytes();
        if (!keep(unread.capacity() + unreserved)) {
            fail(new KvException(ErrorCode.TOO_MANY_REQUESTS));
        }
    }

    @Override
    protected final void requestStalled() {
        fail(new KvException(StatusCode.UNAVAILABLE, "kvd: the request was dropped, because it has"
                + " stalled while other clients wait for memory; send it again"));
    }

    /// Whether a request message has arrived only in part.
    final boolean midMessage() {
        return reader.midMessage();
    }

    @Override
    protected final boolean mayIdle() {
        return method.route().method().mayIdle();
    }

    final GrpcMethodMetrics counts() {
        return method.counts();
    }

    /// Ends the call with an exception that its service or the check of a request has thrown.
    final void fail(RuntimeException thrown) {
        if (thrown instanceof KvException refusal) {
            end(CallStatus.of(refusal));
        } else {
            LOG.log(System.Logger.Level.ERROR,
                    "a call of " + method.route().method().fullName() + " failed", thrown);
            // The caller's rights are not known here, and the text may name files or keys.
            end(new CallStatus(StatusCode.UNKNOWN, "internal error: see the server's log", 0));
        }
        abandoned();
    }

    /// Runs a step on the event loop: immediately if called there, otherwise as a task.
    final void onLoop(Runnable step) {
        if (connection().loop().inEventLoop()) {
            step.run();
        } else {
            connection().loop().execute(step);
        }
    }

    /// Sends a response. Called on the event loop.
    ///
    /// @return the number of bytes that were queued because they could not be sent immediately
    final int send(Object message, int sizeBytes) {
        if (isClosed()) {
            return 0;
        }
        beginResponse();
        counts().onMessageSent(sizeBytes);
        if (compresses) {
            return sendCompressed(message, sizeBytes);
        }
        int framed = PREFIX_BYTES + sizeBytes;
        if (fits(framed)) {
            ByteBuf out = writeData(framed);
            out.writeByte(0).writeInt(sizeBytes);
            Messages.write(message, new FrameBody(out));
            return 0;
        }
        var pieces = new Pieces(framed, this::sendData);
        pieces.write(new byte[] {0, (byte) (sizeBytes >> 24), (byte) (sizeBytes >> 16),
            (byte) (sizeBytes >> 8), (byte) sizeBytes}, 0, PREFIX_BYTES);
        Messages.write(message, pieces);
        return framed;
    }

    private int sendCompressed(Object message, int sizeBytes) {
        var plain = new ByteArrayOutputStream(sizeBytes);
        Messages.write(message, plain);
        byte[] packed = Gzip.compress(plain.toByteArray());
        ByteBuf framed = Unpooled.buffer(PREFIX_BYTES + packed.length);
        sendData(framed.writeByte(1).writeInt(packed.length).writeBytes(packed));
        return PREFIX_BYTES + packed.length;
    }

    /// Sends the header fields of a response that contains messages, if they were not sent yet.
    final void beginResponse() {
        if (!begun) {
            begun = true;
            if (!endless()) {
                receiving().release();
            }
            sendHead(compresses ? CallStatus.GZIP_HEAD : CallStatus.HEAD, false);
        }
    }

    /// Ends the call with a status. Further calls have no effect. Called on the event loop.
    final void end(CallStatus status) {
        if (isClosed()) {
            return;
        }
        count(status.code());
        reader.next();
        receiving().release();
        if (begun && midResponse()) {
            // A reset carries no text, so only the log can tell the reason.
            LOG.log(System.Logger.Level.WARNING,
                    "a large response to " + peer() + " was broken off: " + status.message());
            reset(status.code() == StatusCode.DEADLINE_EXCEEDED
                    ? Http2Error.CANCEL : Http2Error.INTERNAL_ERROR);
        } else if (begun) {
            sendEnd(status);
        } else {
            begun = true;
            sendHead(status.alone(200), true);
        }
    }

    /// Whether only a part of a response message was sent, so that no status can follow.
    boolean midResponse() {
        return false;
    }

    private void count(StatusCode code) {
        if (!counted) {
            counted = true;
            counts().onCallEnd(code, System.nanoTime() - startNs);
        }
    }

    @Override
    public final long deadlineNs() {
        return deadlineNs;
    }

    @Override
    protected final void expired() {
        if (begun && midResponse()) {
            count(StatusCode.DEADLINE_EXCEEDED);
        } else {
            end(new CallStatus(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded", 0));
        }
        // The status cannot overtake queued bytes, which the client may never read.
        resetExpired();
        abandoned();
    }

    @Override
    protected final void closed(boolean complete) {
        count(StatusCode.CANCELED);
        if (complete) {
            completed();
        } else {
            abandoned();
        }
    }

    /// Called when the whole response was sent.
    void completed() {
        // nothing to do: the service has ended the call itself
    }

    /// Called when the call has ended before its response was complete.
    void abandoned() {
        cancelService();
    }

    /// Runs the service's callback for a cancelled call, only once. Called on the event loop.
    final void cancelService() {
        Runnable action;
        synchronized (this) {
            gone = true;
            action = cancellation;
            cancellation = null;
        }
        if (action != null) {
            action.run();
        }
    }

    @Override
    public final void onCancel(Runnable action) {
        synchronized (this) {
            if (!gone) {
                cancellation = action;
                return;
            }
        }
        action.run();
    }

    @Override
    public final boolean cancelled() {
        return gone;
    }

    @Override
    public final Executor loop() {
        return connection().loop();
    }

    @Override
    public final Optional<String> metadata(String key) {
        return Optional.ofNullable(head.get(key)).map(AsciiString::toString);
    }

    @Override
    public final String peer() {
        return connection().peer();
    }

    @Override
    public final Optional<String> commonName() {
        return connection().commonName();
    }
}
