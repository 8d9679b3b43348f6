package kv.bench.calls;

import static kv.bench.calls.Checks.occurrences;
import static kv.bench.calls.Checks.require;
import static kv.bench.calls.Checks.requireCount;
import static kv.bench.calls.Load.large;
import static kv.bench.calls.Load.small;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The loads of etcd's v2 API. None is stored, because etcd keeps all v2 keys in memory.
record V2Loads(Inputs inputs) {

    private static final String KEYS = "/v2/keys";

    private KeySet listed() {
        return inputs.keys("listed", 1_000, 200);
    }

    void fill(Client client) throws IOException, InterruptedException {
        for (int key = 0; key < listed().count(); key++) {
            put(client, listed(), key, "");
        }
    }

    List<Load> all() {
        KeySet listed = listed();
        KeySet small = inputs.written(200);
        KeySet large = inputs.written(100_000);
        return List.of(
                small("v2/get-200B", client ->
                        send(client, "GET", listed, client.pick(listed, 1), "")),
                large("v2/list-1000x200B", client -> {
                    String body = client.http("GET", KEYS + listed.prefix() + "?sorted=true", "");
                    requireCount(listed.count(), occurrences(body, "\"value\":\""), "values");
                    require(body.length() > listed.totalBytes(), "the values");
                }),
                small("v2/put-200B", client -> put(client, small, client.pick(small, 1), "")),
                small("v2/put-swap", client -> put(client, small, client.number(),
                        "?prevIndex=" + put(client, small, client.number(), ""))),
                small("v2/put-wait", client -> send(client, "GET", small, client.number(),
                        "?wait=true&waitIndex=" + put(client, small, client.number(), ""))),
                small("v2/put-delete", client -> {
                    put(client, small, client.number(), "");
                    send(client, "DELETE", small, client.number(), "");
                }),
                large("v2/put-100KB", client -> put(client, large, client.pick(large, 1), "")));
    }

    /// Returns the index of the change.
    private static long put(Client client, KeySet keys, int key, String query)
            throws IOException, InterruptedException {
        String form = "value="
                + URLEncoder.encode(keys.value(key).toStringUtf8(), StandardCharsets.UTF_8);
        return node(client.http("PUT", KEYS + keys.key(key).toStringUtf8() + query, form,
                "Content-Type", "application/x-www-form-urlencoded"), "node", keys.value(key))
                .get("modifiedIndex").getAsLong();
    }

    private static void send(Client client, String method, KeySet keys, int key, String query)
            throws IOException, InterruptedException {
        node(client.http(method, KEYS + keys.key(key).toStringUtf8() + query, ""),
                method.equals("DELETE") ? "prevNode" : "node", keys.value(key));
    }

    private static JsonObject node(String body, String name, ByteString value) {
        JsonObject node = JsonParser.parseString(body).getAsJsonObject().getAsJsonObject(name);
        require(node != null && new JsonPrimitive(value.toStringUtf8()).equals(node.get("value")),
                "the value");
        return node;
    }
}
