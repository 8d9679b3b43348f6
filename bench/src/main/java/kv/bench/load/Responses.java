package kv.bench.load;

import com.google.protobuf.MessageLite;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.service.ReplyStream;

/// Passes on the responses of a stream, on the event loop of its connection.
///
/// @param <M> the response message
/// @param receiver takes each response
/// @param end completes when the stream ends
public record Responses<M extends MessageLite>(Consumer<M> receiver, CompletableFuture<Void> end)
        implements ReplyStream<M> {

    /// Creates the receiver of a new stream.
    public Responses(Consumer<M> receiver) {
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
