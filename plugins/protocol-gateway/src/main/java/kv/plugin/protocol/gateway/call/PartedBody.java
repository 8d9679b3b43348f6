package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.ReplyStream;
import kv.api.spi.http.HttpExchange.HttpBody;
import kv.plugin.protocol.gateway.json.PartsWriter;

/// The response to a unary call that is too large for [CollectedParts], as one JSON object that is
/// sent in chunks, as fast as the client reads it. The HTTP status is sent with the first part, so
/// earlier errors reach the client.
///
/// @param <R> the response message
final class PartedBody<R extends MessageLite> implements ReplyStream<R> {

    static final int PART_BYTES = 128 << 10;

    private static final System.Logger LOG = System.getLogger(PartedBody.class.getName());

    private final GatewayCall call;
    private final PartsWriter json = new PartsWriter();
    private volatile Runnable whenReady = () -> { };
    /// Null until the first part is sent.
    private volatile HttpBody body;

    PartedBody(GatewayCall call) {
        this.call = call;
    }

    @Override
    public boolean ready() {
        return !call.cancelled() && (body == null || body.ready());
    }

    @Override
    public void onReady(Runnable action) {
        whenReady = action;
    }

    @Override
    public int roomBytes() {
        return PART_BYTES;
    }

    /// @throws KvException if the deadline has passed
    @Override
    public void next(R part) {
        if (body == null) {
            begin();
        }
        call.counts.sentBytes().add(part.getSerializedSize());
        body.write(json.part(part));
    }

    private void begin() {
        if (!call.end(StatusCode.OK)) {
            throw new KvException(ErrorCode.DEADLINE_EXCEEDED);
        }
        body = call.exchange.stream(200, Responses.SERVED);
        body.onReady(() -> whenReady.run());
    }

    @Override
    public void complete() {
        call.counts.messagesSent().increment();
        body.write(json.end());
        body.end();
    }

    @Override
    public void fail(KvException refusal) {
        if (body == null) {
            call.refuse(refusal);
            return;
        }
        body.breakOff();
        if (!call.cancelled()) {
            // The status has been sent, so only the log can tell the reason.
            LOG.log(System.Logger.Level.WARNING, "a large response to " + call.peer()
                    + " was broken off: " + refusal.getMessage());
        }
    }
}
