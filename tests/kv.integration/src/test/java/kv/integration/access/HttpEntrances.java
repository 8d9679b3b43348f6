package kv.integration.access;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import kv.integration.wire.RecordedMethod;

/// Makes the calls of [AccessTable] over HTTP. Each call returns its result in the table's
/// notation.
///
/// @param server the member's client URL
record HttpEntrances(HttpClient http, URI server) {

    private static final Map<String, String> IRREGULAR_PATHS = Map.of(
            "Watch", "watch", "Compact", "kv/compaction",
            "MoveLeader", "maintenance/transfer-leadership",
            "UserChangePassword", "auth/user/changepw");

    /// Whether the JSON gateway has a path for a method.
    static boolean hasGatewayPath(String method) {
        return !method.startsWith("grpc.health") && !method.endsWith("RangeStream");
    }

    static String path(String method) {
        String[] names = method.substring(method.lastIndexOf('.') + 1).split("/");
        List<String> words = new ArrayList<>(List.of(names[1].split("(?=[A-Z][a-z])")));
        if (words.size() > 1 && words.getFirst().equals(names[0])) {
            words.removeFirst();
        }
        String rest = names[0].matches("Auth|Cluster")
                ? String.join("/", words.stream().limit(2).toList()) : String.join("", words);
        return "/v3/" + IRREGULAR_PATHS.getOrDefault(
                names[1], (names[0] + "/" + rest).toLowerCase(Locale.ROOT));
    }

    HttpRequest postRequest(String path, byte[] body, String token) {
        var request = HttpRequest.newBuilder(server.resolve(path))
                .header("X-Forwarded-For", AccessTable.FORWARDED_FOR)
                .POST(BodyPublishers.ofByteArray(body));
        return (token.isEmpty() ? request : request.header("Authorization", token)).build();
    }

    String callOverJson(String method, String request, String token)
            throws IOException, InterruptedException {
        HttpRequest post =
                postRequest(path(method), request.getBytes(StandardCharsets.UTF_8), token);
        try (Stream<String> lines = http.send(post, BodyHandlers.ofLines()).body()) {
            return outcome(lines.findFirst().orElse(""));
        }
    }

    String callOverWebSocket(String method, String request, String token) {
        var first = new FirstMessage(new StringBuilder(), new CompletableFuture<>());
        WebSocket socket = connect(method, token, first);
        socket.sendText(request, true);
        String message = first.text().join();
        socket.abort();
        return outcome(message);
    }

    WebSocket connect(String method, String token, WebSocket.Listener listener) {
        WebSocket.Builder builder =
                http.newWebSocketBuilder().header("X-Forwarded-For", AccessTable.FORWARDED_FOR);
        return (token.isEmpty() ? builder : builder.subprotocols("Bearer", token))
                .buildAsync(URI.create("ws://" + server.getAuthority() + path(method)), listener)
                .join();
    }

    private static String outcome(String message) {
        if (message.isEmpty()) {
            return AccessTable.NO_MESSAGE;
        }
        JsonObject json = JsonParser.parseString(message).getAsJsonObject();
        if (json.get("error") instanceof JsonObject error) {
            return AccessTable.outcomeOfError(error.get("message").getAsString());
        }
        return json.has("message") ? AccessTable.outcomeOfError(json.get("message").getAsString())
                : AccessTable.outcomeOfMessage(
                        json.has("result") ? json.getAsJsonObject("result") : json);
    }

    /// Makes a call through [ServiceCallPlugin].
    String callThroughPlugin(String method, String request, String token)
            throws IOException, InterruptedException {
        RecordedMethod messages = RecordedMethod.of(method);
        HttpResponse<byte[]> response = http.send(
                postRequest("/call/" + method, messages.request(request), token),
                BodyHandlers.ofByteArray());
        return switch (response.statusCode()) {
            case 200 -> AccessTable.outcomeOfMessage(
                    messages.answer(response.body()).getAsJsonObject());
            case 204 -> AccessTable.NO_MESSAGE;
            default ->
                    AccessTable.outcomeOfError(new String(response.body(), StandardCharsets.UTF_8));
        };
    }

    /// @param text the WebSocket's first message; empty if the socket is closed without a message
    private record FirstMessage(StringBuilder pieces, CompletableFuture<String> text)
            implements WebSocket.Listener {

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence piece, boolean last) {
            pieces.append(piece);
            if (last) {
                text.complete(pieces.toString());
            }
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            text.complete("");
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            text.completeExceptionally(error);
        }
    }
}
