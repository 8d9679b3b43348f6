package kv.bench.load;

import com.google.protobuf.MessageLite;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.service.ReplyStream;

/// Passes each response of a stream to a consumer, on the event loop of the stream's connection.
///
/// @param <M> the response message
/// @param receiver takes each response
/// @param end completes when the stream ends
public record ResponseForwarder<M extends MessageLite>(Consumer<M> receiver,
        CompletableFuture<Void> end) implements ReplyStream<M> {

    /// Creates a forwarder for a new stream, with a new `end` future.
    public ResponseForwarder(Consumer<M> receiver) {
        this(receiver, new CompletableFuture<>());
    }

    @Override
    public boolean ready() {
        return true;
    }

    @Override
    public void onReady(Runnable action) {
        action.run();
    }

    @Override
    public void next(M response) {
        receiver.accept(response);
    }

    @Override
    public void complete() {
        end.complete(null);
    }

    @Override
    public void fail(KvException refusal) {
        end.completeExceptionally(refusal);
    }
}
