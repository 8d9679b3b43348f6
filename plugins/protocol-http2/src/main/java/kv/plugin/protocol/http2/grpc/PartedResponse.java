package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import kv.api.KvException;
import kv.api.service.EncodedMessage;
import kv.api.service.ReplyStream;
import kv.transport.netty.Readiness;

/// The response to a unary call, as one gRPC message that is sent in parts. If the call fails
/// before the last part, the stream is reset, because the client already has the beginning. The
/// message is never compressed, because its length must be known before its first byte.
///
/// @param <R> the response message
final class PartedResponse<R extends MessageLite> implements ReplyStream<R> {

    private static final int PREFIX_BYTES = 5;

    private final UnaryCall<?, R> call;
    private final Readiness backlog;
    private final int sizeBytes;
    private boolean begun;

    /// @param sizeBytes length of the whole message
    PartedResponse(UnaryCall<?, R> call, Readiness backlog, int sizeBytes) {
        this.call = call;
        this.backlog = backlog;
        this.sizeBytes = sizeBytes;
    }

    @Override
    public boolean ready() {
        return !call.cancelled() && backlog.ready();
    }

    @Override
    public void onReady(Runnable action) {
        backlog.onReady(action);
    }

    @Override
    public void next(R part) {
        send(part, part.getSerializedSize());
    }

    @Override
    public void nextEncoded(EncodedMessage<R> part) {
        send(part, part.sizeBytes());
    }

    /// Encodes a part here and not on the event loop, which other calls need.
    private void send(Object part, int partBytes) {
        List<ByteBuf> out = new ArrayList<>();
        if (!begun) {
            begun = true;
            out.add(Unpooled.buffer(PREFIX_BYTES).writeByte(0).writeInt(sizeBytes));
            backlog.add(PREFIX_BYTES);
        }
        Messages.write(part, new Pieces(partBytes, out::add));
        backlog.add(partBytes);
        call.loop().execute(() -> call.sendPart(out, partBytes));
    }

    @Override
    public void complete() {
        call.loop().execute(() -> call.end(CallStatus.OK));
    }

    @Override
    public void fail(KvException refusal) {
        call.fail(refusal);
    }
}
