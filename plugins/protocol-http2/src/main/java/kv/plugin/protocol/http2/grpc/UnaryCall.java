package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.Route;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.header.RequestHead;
import kv.transport.netty.Readiness;

/// A call with one request and one response. The service is called as soon as the request is
/// complete; anything that the client sends after it is ignored.
final class UnaryCall<Q extends MessageLite, R extends MessageLite> extends Call<Q, R>
        implements Reply<R> {

    /// Maximum size of a response, whose length must fit into an `int`.
    private static final long MAX_RESPONSE_BYTES = Integer.MAX_VALUE - (1L << 10);

    private final Route.OfUnary<?, Q, R> route;
    private boolean served;
    /// The request while it is queued because the connection is overloaded; otherwise null.
    private byte[] waiting;
    /// Counts the queued bytes of a response that is sent in parts; otherwise null.
    private volatile Readiness backlog;
    /// Number of bytes of such a response that were not queued yet.
    private volatile int missingBytes;

    UnaryCall(Connection connection, RequestHead head, ServedMethod<Q, R> method,
            Route.OfUnary<?, Q, R> route) {
        super(connection, head, method);
        this.route = route;
    }

    @Override
    boolean takesRequests() {
        return !served;
    }

    @Override
    void request(Q request, byte[] encoded) {
        served = true;
        if (!connection().overloaded()) {
            receiving().onServed();
            route.call(this, request, this);
            return;
        }
        waiting = encoded;
        if (!connection().hold(this, this::callLate)) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED,
                    "too many requests are waiting because the client does not read its responses");
        }
    }

    private void callLate() {
        byte[] request = waiting;
        waiting = null;
        if (request == null || isClosed()) {
            return;
        }
        checkMemory();
        receiving().onServed();
        try {
            route.call(this, decode(request), this);
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    @Override
    long heldBytes() {
        return waiting == null ? 0 : waiting.length;
    }

    @Override
    void abandoned() {
        waiting = null;
        super.abandoned();
    }

    @Override
    void requestsEnded() {
        if (!served) {
            throw new KvException(StatusCode.UNKNOWN, midMessage() ? "unexpected EOF" : "EOF");
        }
    }

    @Override
    public void complete(R message) {
        answer(message, message.getSerializedSize());
    }

    @Override
    public void completeEncoded(EncodedMessage<R> message) {
        answer(message, message.sizeBytes());
    }

    @Override
    public Optional<ReplyStream<R>> inParts(long sizeBytes, long keyCount) {
        if (sizeBytes > MAX_RESPONSE_BYTES) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: the response is larger than "
                    + (MAX_RESPONSE_BYTES >> 20) + " MiB; request fewer keys, or use RangeStream");
        }
        missingBytes = (int) sizeBytes;
        backlog = new Readiness(connection().loop(), AHEAD_BYTES);
        return Optional.of(new PartedResponse<>(this, backlog, missingBytes));
    }

    /// Sends the next part of the response. Called on the event loop.
    ///
    /// @param partBytes size of the part without the prefix of the message
    void sendPart(List<ByteBuf> part, int partBytes) {
        if (isClosed()) {
            return;
        }
        beginResponse();
        counts().sentBytes().add(partBytes);
        missingBytes -= partBytes;
        if (missingBytes == 0) {
            counts().messagesSent().increment();
        }
        part.forEach(this::sendData);
    }

    @Override
    boolean midResponse() {
        return backlog != null && missingBytes != 0;
    }

    @Override
    protected long unsentBytes() {
        return super.unsentBytes() + missingBytes;
    }

    @Override
    protected void sentWaiting(int bytes) {
        if (backlog != null) {
            backlog.remove(bytes);
        }
    }

    private void answer(Object message, int sizeBytes) {
        if (connection().loop().inEventLoop()) {
            answerNow(message, sizeBytes);
        } else {
            connection().loop().execute(() -> answerNow(message, sizeBytes));
        }
    }

    private void answerNow(Object message, int sizeBytes) {
        send(message, sizeBytes);
        end(CallStatus.OK);
    }

    @Override
    public void fail(KvException refusal) {
        onLoop(() -> end(CallStatus.of(refusal)));
    }
}
