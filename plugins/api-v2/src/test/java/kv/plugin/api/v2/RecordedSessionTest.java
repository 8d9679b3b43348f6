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
import kv.plugin.api.v2.http.V2Handler;
import kv.tck.http.TestExchange;
import org.junit.jupiter.api.Test;

/// Sends the requests of a session recorded with etcd 3.4 and compares the responses. Only the
/// expiry times of keys may differ.
class RecordedSessionTest {

    private static final Path SESSION = Path.of(System.getProperty("kvd.root"),
            "tests", "golden", "v2", "session-3.4.23.jsonl");
    private static final List<String> HEADERS =
            List.of("Content-Type", "X-Etcd-Index", "Allow", "X-Content-Type-Options");
    private static final Duration PAST_ITS_TIME = Duration.ofMillis(1_100);

    private final TestClock clock = new TestClock();

    @Test
    void respondsLikeEtcd() throws IOException {
        List<String> exchanges = Files.readAllLines(SESSION);
        assertTrue(exchanges.size() > 100);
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

    private static void compare(JsonObject request, JsonObject recorded, TestExchange exchange) {
        Map<String, String> expected = new TreeMap<>();
        JsonObject headers = recorded.getAsJsonObject("headers");
        Map<String, String> actual = new TreeMap<>();
        for (String name : HEADERS) {
            expected.put(name, text(headers, name.toLowerCase(Locale.ROOT)));
            actual.put(name, exchange.responseHeaders().getOrDefault(name, ""));
        }
        assertEquals(recorded.get("status") + " " + expected + "\n"
                        + withoutTimes(text(recorded, "body")),
                exchange.status() + " " + actual + "\n" + withoutTimes(exchange.text()),
                request.toString());
    }

    private static String text(JsonObject json, String name) {
        return json.has(name) ? json.get(name).getAsString() : "";
    }

    private static String withoutTimes(String body) {
        return body.replaceAll("\"expiration\":\"[0-9T:.-]+Z\"", "\"expiration\":TIME");
    }
}
