package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import kv.harness.HostedMember;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Calls the JSON gateway through WebSockets with Java's client, while authentication is on.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
class WebSocketsIT {

    private final HttpClient http = HttpClient.newHttpClient();
    private HostedMember server;
    private String token = "none";

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        server = HostedMember.start(directory, "--bcrypt-cost=4");
        call("auth/user/add", "{'name': 'root', 'password': 'x'}");
        call("auth/user/grant", "{'user': 'root', 'role': 'root'}");
        call("auth/enable", "{}");
        token = call("auth/authenticate", "{'name': 'root', 'password': 'x'}")
                .get("token").getAsString();
    }

    @AfterAll
    void stop() throws IOException {
        http.shutdownNow();
        server.close();
    }

    @Test
    void addsAndCancelsWatchersWhileEventsArrive() throws Exception {
        var watch = new Messages("watch", token);
        assertTrue(watch.send("{'create_request': {'key': 'YQ=='}}").result().has("created"));
        call("kv/put", "{'key': 'YQ=='}");
        assertTrue(watch.result().has("events"));
        assertTrue(watch.send("{'create_request': {'key': 'Yg=='}}").result().has("created"));
        assertTrue(watch.send("{'cancel_request': {}}").result().has("canceled"));
        call("kv/put", "{'key': 'YQ=='}");
        call("kv/put", "{'key': 'Yg=='}");
        assertEquals(1, watch.result().get("watch_id").getAsInt());
    }

    @Test
    void renewsALeaseUntilAMessageIsMalformed() throws Exception {
        call("lease/grant", "{'ID': 7, 'TTL': 600}");
        var renewals = new Messages("lease/keepalive", token);
        assertEquals(600, renewals.send("{'ID': 7}").result().get("TTL").getAsInt());
        assertEquals(600, renewals.send("{'ID': 7}").result().get("TTL").getAsInt());
        assertEquals(1000, renewals.send("no JSON").next().get("closed").getAsInt());
    }

    @Test
    void sendsAResponseInPartsAsOneMessage() throws Exception {
        for (String key : List.of("eA==", "eQ==")) {
            call("kv/put", "{'key': '" + key + "', 'value': '" + "A".repeat(1 << 20) + "'}");
        }
        assertEquals(2, call("kv/range", "{'key': 'eA==', 'range_end': 'eg=='}")
                .getAsJsonArray("kvs").size());
    }

    @Test
    void refusesAnUnknownToken() throws Exception {
        assertEquals("etcdserver: invalid auth token", new Messages("kv/range", "unknown.1")
                .send("{'key': 'YQ=='}").next().get("message").getAsString());
    }

    private JsonObject call(String path, String request) throws Exception {
        JsonObject response = new Messages(path, token).send(request).next();
        assertTrue(response.has("header"), response::toString);
        return response;
    }

    /// An open WebSocket. Its end appears as the message `{"closed": STATUS}`.
    private final class Messages implements WebSocket.Listener {

        private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        private final StringBuilder pieces = new StringBuilder();
        private final WebSocket socket;

        Messages(String path, String bearer) throws IOException {
            URI url = URI.create("ws://" + server.clientUrl().getAuthority() + "/v3/" + path);
            socket = http.newWebSocketBuilder().subprotocols("Bearer", bearer)
                    .buildAsync(url, this).join();
            socket.request(Integer.MAX_VALUE);
        }

        Messages send(String json) {
            socket.sendText(json.replace('\'', '"'), true).join();
            return this;
        }

        JsonObject next() throws InterruptedException {
            return JsonParser.parseString(received.take()).getAsJsonObject();
        }

        JsonObject result() throws InterruptedException {
            return next().getAsJsonObject("result");
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence piece, boolean last) {
            pieces.append(piece);
            if (last) {
                received.add(pieces.toString());
                pieces.setLength(0);
            }
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            received.add("{\"closed\": " + status + "}");
            return null;
        }
    }
}
