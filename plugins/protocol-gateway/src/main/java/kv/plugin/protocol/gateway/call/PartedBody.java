package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.ReplyStream;
import kv.api.spi.http.HttpExchange.HttpBody;
import kv.plugin.protocol.gateway.json.PartsWriter;

/// The response to a unary call, as one JSON object that is sent in parts, as fast as the client
/// reads it. The HTTP status is sent with the first part, so earlier errors reach the client.
///
/// @param <R> the response message
final class PartedBody<R extends MessageLite> implements ReplyStream<R> {

    private static final System.Logger LOG = System.getLogger(PartedBody.class.getName());
    private static final int PART_BYTES = 128 << 10;

    private final GatewayCall call;
    private final LargeResponses memory;
    private final PartsWriter json = new PartsWriter();
    private volatile Runnable whenReady = () -> { };
    /// Null until the first part is sent.
    private volatile HttpBody body;
    private int largestBytes;
    private long countedBytes;

    PartedBody(GatewayCall call, LargeResponses memory) {
        this.call = call;
        this.memory = memory;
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

    /// @throws KvException if there is no memory for the part, or if the deadline has passed
    @Override
    public void next(R part) {
        // A single row may be larger than the usual part.
        int sizeBytes = Math.max(PART_BYTES, part.getSerializedSize());
        if (sizeBytes > largestBytes + PART_BYTES / 2) {
            countedBytes += memory.take(sizeBytes - largestBytes);
            largestBytes = sizeBytes;
        }
        if (body == null) {
            begin();
        }
        body.write(json.part(part));
    }

    private void begin() {
        if (!call.end()) {
            throw new KvException(ErrorCode.DEADLINE_EXCEEDED);
        }
        body = call.exchange.stream(200, Responses.SERVED);
        body.onReady(() -> whenReady.run());
    }

    @Override
    public void complete() {
        body.write(json.end());
        body.end();
        release();
    }

    @Override
    public void fail(KvException refusal) {
        release();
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

    private void release() {
        memory.replace(countedBytes, 0);
        countedBytes = 0;
    }
}
