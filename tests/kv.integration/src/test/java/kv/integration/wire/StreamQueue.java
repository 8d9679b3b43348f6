package kv.integration.wire;

import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import kv.harness.Await;

/// The messages of a stream that should stay open. Any thread adds them; one thread takes them.
public final class StreamQueue<T> implements StreamObserver<T> {

    private final Queue<T> messages = new ConcurrentLinkedQueue<>();
    private volatile Throwable end;

    /// Waits for the next message.
    ///
    /// @throws IOException if none arrives, or with the stream's error as its cause
    public T take() throws IOException {
        Await.until("a stream has a message", () -> end != null || !messages.isEmpty());
        if (end != null) {
            throw new IOException("the stream has ended", end);
        }
        return messages.remove();
    }

    @Override
    public void onNext(T message) {
        messages.add(message);
    }

    @Override
    public void onError(Throwable error) {
        end = error;
    }

    @Override
    public void onCompleted() {
        end = new IOException("the server has completed the stream");
    }
}
