package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.service.EncodedMessage;
import kv.api.service.ReplyStream;

/// Passes on the parts of a large response, and reports their end.
///
/// @param onEnd receives the error; null if the response is complete
/// @param <R> the response message
record TrackedResponseParts<R extends MessageLite>(ReplyStream<R> parts,
        Consumer<KvException> onEnd) implements ReplyStream<R> {

    @Override
    public boolean ready() {
        return parts.ready();
    }

    @Override
    public void onReady(Runnable action) {
        parts.onReady(action);
    }

    @Override
    public int roomBytes() {
        return parts.roomBytes();
    }

    @Override
    public void next(R message) {
        parts.next(message);
    }

    @Override
    public void nextEncoded(EncodedMessage<R> message) {
        parts.nextEncoded(message);
    }

    @Override
    public void complete() {
        parts.complete();
        onEnd.accept(null);
    }

    @Override
    public void fail(KvException refusal) {
        parts.fail(refusal);
        onEnd.accept(refusal);
    }
}
