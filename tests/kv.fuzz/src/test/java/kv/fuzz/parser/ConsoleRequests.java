package kv.fuzz.parser;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.net.URLEncoder;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import kv.fuzz.rig.Bytes;

/// Makes a request for each call in the console's OpenAPI description, so that a new call gets a
/// seed by itself.
final class ConsoleRequests {

    /// Values for the parameters that do not take just any value of their type.
    private static final JsonObject EXAMPLES = JsonParser.parseString("""
            {
              "key": "/a/b", "prefix": "/a", "to": "/e", "id": "1", "lease": "7", "digits": "7",
              "from": "3", "zone": "Europe/Paris", "separator": "/", "text": "a.*", "bytes": "1MiB",
              "value": "{\\"c\\": [2]}", "level": "debug", "type": "read", "kind": "user",
              "peerUrls": "http://b.invalid:2380", "consistency": "s", "before": "JSON",
              "file": "{\\"kvs\\": [{\\"key\\": \\"L2E=\\", \\"value\\": \\"YQ==\\"}]}",
              "selection": [{"key": "/a", "folder": true}, {"key64": "L2Q="}],
              "if": [{"key": "/a", "target": "version", "is": ">", "value": "0"}],
              "then": [{"do": "put", "key": "/a", "value": "b", "lease": "7"}],
              "else": [{"do": "get", "key": "/a", "prefix": true}],
              "call": "leases/revoke", "request": {"id": "7"}, "encoding": "text", "ttl": "1h30m"
            }""").getAsJsonObject();
    private static final List<String> PAGES = List.of(
            "GET /keys\nCookie: a=b\nAccept-Encoding: gzip\nIf-None-Match: \"1\"",
            "GET /frame/api.js\nSec-Fetch-Site: same-origin",
            "GET /api/v1/keys/value?key=%2Fa\nOrigin: http://localhost");

    private ConsoleRequests() {
    }

    static List<byte[]> of(String description) {
        JsonObject paths =
                JsonParser.parseString(description).getAsJsonObject().getAsJsonObject("paths");
        return Stream.concat(PAGES.stream(), paths.asMap().entrySet().stream().map(path -> request(
                ConsoleTarget.API + path.getKey().substring(1), path.getValue().getAsJsonObject())))
                .map(Bytes::of).toList();
    }

    private static String request(String path, JsonObject methods) {
        return methods.has("get") ? "GET " + path + query(methods.getAsJsonObject("get"))
                : "POST " + path + "\nContent-Type: application/json\n\n" + body(child(methods,
                        "post", "requestBody", "content", "application/json", "schema"));
    }

    private static String query(JsonObject call) {
        var values = new JsonObject();
        for (JsonElement element : call.getAsJsonArray("parameters")) {
            JsonObject parameter = element.getAsJsonObject();
            addExample(values, parameter.get("name").getAsString(), child(parameter, "schema"));
        }
        var query = new StringJoiner("&", "?", "");
        values.asMap().forEach((name, value) ->
                query.add(name + "=" + URLEncoder.encode(value.getAsString(), UTF_8)));
        return query.toString();
    }

    private static JsonObject body(JsonObject schema) {
        var values = new JsonObject();
        child(schema, "properties").asMap()
                .forEach((name, type) -> addExample(values, name, type.getAsJsonObject()));
        if (values.has("ttl")) {
            values.remove("lease"); // they exclude each other
        }
        return values;
    }

    private static void addExample(JsonObject values, String name, JsonObject schema) {
        if (name.endsWith("64")) {
            return; // the other spelling of a key or value
        }
        values.add(name, switch (schema.get("type").getAsString()) {
            case "integer" -> new JsonPrimitive(name.equals("to") ? 4 : 3);
            case "boolean" -> new JsonPrimitive(!name.equals("applyTtl")); // excludes `permanent`
            default -> EXAMPLES.has(name) ? EXAMPLES.get(name) : new JsonPrimitive("a");
        });
    }

    private static JsonObject child(JsonObject parent, String... names) {
        JsonObject child = parent;
        for (String name : names) {
            child = child.getAsJsonObject(name);
        }
        return child;
    }
}
