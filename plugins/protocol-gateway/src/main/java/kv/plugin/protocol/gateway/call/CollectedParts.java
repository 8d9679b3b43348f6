package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.ReplyStream;
import kv.plugin.protocol.gateway.json.PartsWriter;

/// Collects the parts of a unary call's response, so that it can be sent with its length. etcd
/// sends a response as one chunk, and some clients read no more than that.
///
/// @param <R> the response message
final class CollectedParts<R extends MessageLite> implements ReplyStream<R> {

    private final GatewayCall call;
    private final PiecewiseBody body;
    private final PartsWriter json = new PartsWriter();
    private long sizeBytes;

    CollectedParts(GatewayCall call, PiecewiseBody body) {
        this.call = call;
        this.body = body;
    }

    @Override
    public boolean ready() {
        return !call.cancelled();
    }

    @Override
    public void onReady(Runnable action) {
        // ignored: there is room for all parts
    }

    @Override
    public int roomBytes() {
        return PartedBody.PART_BYTES;
    }

    @Override
    public void next(R part) {
        sizeBytes += part.getSerializedSize();
        body.add(json.part(part));
    }

    @Override
    public void complete() {
        if (call.end(StatusCode.OK)) {
            call.counts.onMessageSent(sizeBytes);
            body.add(json.end());
            body.send(call.exchange);
        } else {
            body.release();
        }
    }

    @Override
    public void fail(KvException refusal) {
        body.release();
        call.refuse(refusal);
    }
}
