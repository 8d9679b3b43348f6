package kv.bench.calls;

import java.io.Closeable;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;

/// A WebSocket whose user waits for each message. Used by one thread.
final class TextSocket implements Closeable {

    /// An empty element marks the end.
    private final BlockingQueue<Optional<String>> messages = new LinkedBlockingQueue<>();
    private final WebSocket socket;

    TextSocket(HttpClient http, URI url) {
        socket = http.newWebSocketBuilder().connectTimeout(Client.TIMEOUT)
                .buildAsync(url, new Receiver()).join();
    }

    TextSocket send(String message) {
        socket.sendText(message, true).join();
        return this;
    }

    String take() throws InterruptedException {
        return Client.await(messages)
                .orElseThrow(() -> new IllegalStateException("the WebSocket has ended early"));
    }

    @Override
    public void close() {
        socket.abort();
    }

    private final class Receiver implements WebSocket.Listener {

        private final StringBuilder message = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            message.append(part.toString());
            if (last) {
                messages.add(Optional.of(message.toString()));
                message.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            messages.add(Optional.empty());
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            messages.add(Optional.empty());
        }
    }
}
