package kv.plugin.api.v2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import kv.plugin.api.v2.http.V2Handler;
import kv.tck.http.TestExchange;
import org.junit.jupiter.api.Test;

/// Sends the requests of sessions recorded with etcd, and compares the responses. Only the expiry
/// times of keys, the cluster's id and the position in the log may differ.
class RecordedSessionTest {

    private static final Path SESSIONS =
            Path.of(System.getProperty("kvd.root"), "tests", "golden", "v2");
    /// The headers whose values differ, with those of [MemberServices].
    private static final Map<String, String> OWN_VALUES = Map.of(
            "X-Etcd-Cluster-Id", Long.toHexString(MemoryMember.CLUSTER_ID),
            "X-Raft-Index", "7", "X-Raft-Term", "2");
    private static final Duration PAST_ITS_TIME = Duration.ofMillis(1_100);

    private final TestClock clock = new TestClock();
    private UnaryOperator<Map<String, String>> recordedPart = UnaryOperator.identity();

    /// The long session is of etcd 3.4, because 3.5 fails to update a directory. It has only the
    /// headers with fixed values, in lower case.
    @Test
    void respondsLikeEtcd() throws IOException {
        recordedPart = headers -> headers.entrySet().stream()
                .filter(header -> !OWN_VALUES.containsKey(header.getKey()))
                .collect(Collectors.toMap(
                        header -> header.getKey().toLowerCase(Locale.ROOT), Map.Entry::getValue));
        replay("session-3.4.23.jsonl");
    }

    /// This session has all headers but those that the HTTP protocols add.
    @Test
    void sendsTheHeadersOfEtcd() throws IOException {
        replay("session-3.5.37.jsonl");
    }

    private void replay(String session) throws IOException {
        List<String> exchanges = Files.readAllLines(SESSIONS.resolve(session));
        assertTrue(exchanges.size() > 40);
        try (var handler = new V2Handler(
                MemberServices.over(new MemoryMember()), clock)) {
            for (String line : exchanges) {
                replay(handler, new Gson().fromJson(line, JsonObject.class));
            }
        }
    }

    private void replay(V2Handler handler, JsonObject recorded) {
        JsonObject request = recorded.getAsJsonObject("request");
        TestExchange exchange = send(handler, request);
        if (recorded.has("during")) {
            exchange.awaitHeaders();
            for (JsonElement other : recorded.getAsJsonArray("during")) {
                replay(handler, other.getAsJsonObject());
            }
        } else if (text(request, "path").equals("/v2/keys/gonedir/a?wait=true")) {
            exchange.awaitHeaders();
            clock.advance(PAST_ITS_TIME);
        }
        if (!text(request, "path").contains("stream=true")) {
            exchange.awaitEnd();
        }
        compare(request, recorded.getAsJsonObject("response"), exchange);
    }

    private static TestExchange send(V2Handler handler, JsonObject request) {
        var exchange = new TestExchange(text(request, "method"), text(request, "path"),
                text(request, "body")).withHeader("Content-Type", text(request, "ctype"));
        handler.handle(exchange);
        return exchange;
    }

    private void compare(JsonObject request, JsonObject recorded, TestExchange exchange) {
        Map<String, String> expected = new TreeMap<>();
        recorded.getAsJsonObject("headers").asMap().forEach((name, value) ->
                expected.put(name, OWN_VALUES.getOrDefault(name, value.getAsString())));
        Map<String, String> actual = new TreeMap<>(recordedPart.apply(exchange.responseHeaders()));
        // The HTTP protocols omit the body of a response to HEAD.
        String body = text(request, "method").equals("HEAD") ? "" : exchange.text();
        assertEquals(recorded.get("status") + " " + expected + "\n"
                        + withoutTimes(text(recorded, "body")),
                exchange.status() + " " + actual + "\n" + withoutTimes(body),
                request.toString());
    }

    private static String text(JsonObject json, String name) {
        return json.has(name) ? json.get(name).getAsString() : "";
    }

    private static String withoutTimes(String body) {
        return body.replaceAll("\"expiration\":\"[0-9T:.-]+Z\"", "\"expiration\":TIME");
    }
}
