package kv.plugin.api.v2.http;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import kv.api.json.JsonOutput;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.json.EventJson;
import kv.plugin.api.v2.json.GoJson;
import kv.plugin.api.v2.store.Result;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.V2Failure;

/// Sends the responses of `/v2/keys`, with etcd's headers. Stateless.
final class KeyResponses {

    private static final int CREATED = 201;
    private static final int OK = 200;

    private KeyResponses() {
    }

    /// Sends the response to a successful command.
    static void answer(HttpExchange exchange, StatusResponse status, Result result, byte[] body) {
        exchange.respond(
                result.event().created() ? CREATED : OK, headers(status, result.index()), body);
    }

    /// Sends the response to a refused command or an invalid request.
    static void refuse(HttpExchange exchange, StatusResponse status, V2Failure failure) {
        Map<String, String> headers = headers(status, failure.index());
        headers.keySet().removeIf(name -> name.startsWith("X-Raft-"));
        exchange.respond(failure.error().status(), headers, line(0, json -> {
            json.beginObject().name("errorCode").value(failure.error().code())
                    .name("message").value(failure.error().text());
            if (!failure.getMessage().isEmpty()) {
                json.name("cause").value(failure.getMessage());
            }
            json.name("index").value(failure.index()).endObject();
        }));
    }

    /// Creates the headers that every response has.
    ///
    /// @param index the index of the last change
    static Map<String, String> headers(StatusResponse status, long index) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", "application/json");
        headers.put(JsonReplies.CLUSTER_ID, Long.toHexString(status.getHeader().getClusterId()));
        headers.put("X-Etcd-Index", Long.toUnsignedString(index));
        headers.put("X-Raft-Index", Long.toUnsignedString(status.getRaftIndex()));
        headers.put("X-Raft-Term", Long.toUnsignedString(status.getRaftTerm()));
        return headers;
    }

    /// Encodes an event as one line of JSON.
    ///
    /// @param quiet whether to omit the nodes
    static byte[] line(Event event, boolean quiet) {
        // Omits that the change was only a refresh, because responses do not show this.
        Event shown = new Event(event.action(), event.node(), event.before());
        return line(quiet ? 0 : EventJson.expectedBytes(shown),
                json -> EventJson.write(json, shown, quiet));
    }

    private static byte[] line(long contentBytes, Consumer<JsonOutput> content) {
        JsonOutput json = GoJson.output(contentBytes);
        content.accept(json);
        return json.endLine().take();
    }
}
