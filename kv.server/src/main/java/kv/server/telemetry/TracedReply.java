package kv.server.telemetry;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import kv.api.KvException;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;

/// A reply that ends the spans of its call.
///
/// @param <M> the response message
record TracedReply<M extends MessageLite>(Reply<M> reply, SpanEnds ends) implements Reply<M> {

    @Override
    public void complete(M message) {
        reply.complete(message);
        ends.complete();
    }

    @Override
    public void completeEncoded(EncodedMessage<M> message) {
        reply.completeEncoded(message);
        ends.complete();
    }

    @Override
    public Optional<ReplyStream<M>> inParts(long sizeBytes, long keyCount) {
        Optional<ReplyStream<M>> parts = reply.inParts(sizeBytes, keyCount);
        return parts.map(stream -> new TracedStream<>(stream, ends));
    }

    @Override
    public void fail(KvException refusal) {
        reply.fail(refusal);
        ends.fail(refusal);
    }
}
