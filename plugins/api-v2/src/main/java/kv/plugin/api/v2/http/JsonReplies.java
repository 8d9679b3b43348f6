package kv.plugin.api.v2.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.json.GoJson;

/// Sends the response of a path other than `/v2/keys`, with etcd's texts and headers. Immutable.
///
/// @param headers what the response has in any case
record JsonReplies(HttpExchange exchange, Map<String, String> headers) {

    static final int OK = 200;
    static final int NOT_FOUND = 404;
    static final String CLUSTER_ID = "X-Etcd-Cluster-Id";

    private static final int METHOD_NOT_ALLOWED = 405;

    JsonReplies(HttpExchange exchange) {
        this(exchange, Map.of());
    }

    /// Returns replies that name the cluster.
    JsonReplies withClusterId(StatusResponse status) {
        return with(CLUSTER_ID, Long.toHexString(status.getHeader().getClusterId()));
    }

    private JsonReplies with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new JsonReplies(exchange, more);
    }

    /// Responds with status 405 if the path does not support the request's method.
    ///
    /// @return whether the method is supported
    boolean allow(String... methods) {
        boolean allowed = List.of(methods).contains(exchange.method());
        if (!allowed) {
            with("Allow", String.join(",", methods)).wrongMethod();
        }
        return allowed;
    }

    /// Responds with a JSON document.
    void document(int status, String json) {
        with("Content-Type", "application/json").send(status, json);
    }

    /// Responds with an error and its message.
    void error(int status, String message) {
        document(status,
                GoJson.of(json -> json.beginObject().name("message").value(message).endObject()));
    }

    /// Responds that the path does not exist.
    void notFound() {
        textError(NOT_FOUND, "404 page not found");
    }

    /// Responds that the path does not support the request's method.
    void wrongMethod() {
        textError(METHOD_NOT_ALLOWED, "Method Not Allowed");
    }

    private void textError(int status, String message) {
        with("X-Content-Type-Options", "nosniff").text(status, message + "\n");
    }

    /// Responds with plain text.
    void text(int status, String text) {
        with("Content-Type", "text/plain; charset=utf-8").send(status, text);
    }

    /// Responds without further headers.
    void send(int status, String body) {
        exchange.respond(status, headers, body.getBytes(StandardCharsets.UTF_8));
    }
}
