package kv.server.telemetry;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.service.EncodedMessage;
import kv.api.service.ReplyStream;

/// A stream of responses that ends the spans of its call.
///
/// @param <M> the response message
record TracedStream<M extends MessageLite>(ReplyStream<M> stream, SpanEnds ends)
        implements ReplyStream<M> {

    @Override
    public boolean ready() {
        return stream.ready();
    }

    @Override
    public void onReady(Runnable action) {
        stream.onReady(action);
    }

    @Override
    public int roomBytes() {
        return stream.roomBytes();
    }

    @Override
    public void next(M message) {
        stream.next(message);
        ends.answered();
    }

    @Override
    public void nextEncoded(EncodedMessage<M> message) {
        stream.nextEncoded(message);
        ends.answered();
    }

    @Override
    public void complete() {
        stream.complete();
        ends.complete();
    }

    @Override
    public void fail(KvException refusal) {
        stream.fail(refusal);
        ends.fail(refusal);
    }
}
