package kv.plugin.api.v2.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.json.GoJson;

/// Sends the responses of paths other than `/v2/keys`, with etcd's texts. Stateless.
final class JsonReplies {

    static final int OK = 200;
    static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;

    private JsonReplies() {
    }

    /// Responds with a JSON document.
    static void document(HttpExchange exchange, int status, String json) {
        exchange.respond(status, Map.of("Content-Type", "application/json"),
                json.getBytes(StandardCharsets.UTF_8));
    }

    /// Responds with an error and its message.
    static void error(HttpExchange exchange, int status, String message) {
        document(exchange, status, GoJson.of(
                json -> json.beginObject().name("message").value(message).endObject()));
    }

    /// Responds that the path does not exist.
    static void notFound(HttpExchange exchange) {
        text(exchange, NOT_FOUND, "404 page not found", Map.of());
    }

    /// Responds that the path does not support the request's method.
    ///
    /// @param allowed the supported methods for the header `Allow`, separated by commas; empty
    ///     omits the header
    static void wrongMethod(HttpExchange exchange, String allowed) {
        text(exchange, METHOD_NOT_ALLOWED, "Method Not Allowed",
                allowed.isEmpty() ? Map.of() : Map.of("Allow", allowed));
    }

    private static void text(
            HttpExchange exchange, int status, String text, Map<String, String> more) {
        Map<String, String> headers = new LinkedHashMap<>(more);
        headers.put("Content-Type", "text/plain; charset=utf-8");
        headers.put("X-Content-Type-Options", "nosniff");
        exchange.respond(status, headers, (text + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
