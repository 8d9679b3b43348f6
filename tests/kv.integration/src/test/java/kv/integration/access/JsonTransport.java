package kv.integration.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import kv.integration.wire.RecordedMethod;

/// Makes calls of the v3 API through one entrance without waiting for them, with JSON messages.
@FunctionalInterface
interface JsonTransport {

    /// @param token empty for none
    /// @param texts gets each response, and last a text with [WatchReader#END], on any thread
    /// @return cancels the call
    Runnable start(String method, String request, String token, Consumer<String> texts);

    static JsonTransport overGrpc(Channel channel) {
        return (name, request, token, texts) -> {
            RecordedMethod method = RecordedMethod.of(name);
            ClientCall<byte[], byte[]> call = channel.newCall(MethodDescriptor
                    .newBuilder(new Bytes(), new Bytes()).setFullMethodName(name)
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING).build(),
                    CallOptions.DEFAULT);
            var headers = new Metadata();
            if (!token.isEmpty()) {
                headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
            }
            call.start(new ClientCall.Listener<>() {
                @Override
                public void onMessage(byte[] message) {
                    texts.accept(assertDoesNotThrow(() -> method.answer(message)).toString());
                }

                @Override
                public void onClose(Status status, Metadata trailers) {
                    texts.accept(status + WatchReader.END);
                }
            }, headers);
            call.request(Integer.MAX_VALUE);
            call.sendMessage(assertDoesNotThrow(() -> method.request(request)));
            call.halfClose();
            return () -> call.cancel("done", null);
        };
    }

    static JsonTransport overHttp(HttpEntrances web) {
        return (method, request, token, texts) -> send(web.http(),
                web.postRequest(HttpEntrances.path(method), request.getBytes(UTF_8), token), texts);
    }

    static JsonTransport overWebSocket(HttpEntrances web) {
        return (method, request, token, texts) -> {
            WebSocket socket = web.connect(method, token, new Messages(new StringBuilder(), texts));
            socket.sendText(request, true);
            return socket::abort;
        };
    }

    /// Sends any HTTP request, and passes on the status and the lines of its response.
    ///
    /// @return cancels the request
    static Runnable send(HttpClient http, HttpRequest request, Consumer<String> texts) {
        var response = http.sendAsync(request, head -> {
            texts.accept("HTTP " + head.statusCode());
            return BodyHandlers.fromLineSubscriber(new Lines(texts)).apply(head);
        });
        response.whenComplete((_, failure) -> texts.accept(failure + WatchReader.END));
        return () -> response.cancel(true);
    }

    record Bytes() implements MethodDescriptor.Marshaller<byte[]> {

        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            return assertDoesNotThrow(message::readAllBytes);
        }
    }

    record Lines(Consumer<String> texts) implements Flow.Subscriber<String> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(String line) {
            texts.accept(line);
        }

        @Override
        public void onError(Throwable failure) {
            // the response reports its end
        }

        @Override
        public void onComplete() {
            // the response reports its end
        }
    }

    record Messages(StringBuilder pieces, Consumer<String> texts) implements WebSocket.Listener {

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence piece, boolean last) {
            pieces.append(piece);
            if (last) {
                texts.accept(pieces.toString());
                pieces.setLength(0);
            }
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            texts.accept(reason + WatchReader.END);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable failure) {
            texts.accept(failure + WatchReader.END);
        }
    }
}
