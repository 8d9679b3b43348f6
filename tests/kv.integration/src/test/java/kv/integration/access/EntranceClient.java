package kv.integration.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import kv.integration.console.ConsoleClient;
import kv.integration.wire.Replay;

/// A client that acts as one user at one entrance (protocol, proxy or console) of a member. A call
/// returns `ok`, or a text that contains the refusal.
interface EntranceClient {

    String WATCH_METHOD = "etcdserverpb.Watch/Watch";
    /// The JSON request that creates a watcher of the key `k`.
    String CREATE_WATCH_REQUEST = "{\"create_request\":{\"key\":\"aw==\"}}";

    /// Reads the key `k`, or other data if the entrance serves no keys.
    String read() throws Exception;

    /// Tries a change that only root may make. The change's audit record contains `mark`.
    String tryRootChange(String mark) throws Exception;

    /// Watches the key `k`, and waits until the watch has begun.
    WatchReader watch() throws Exception;

    /// The request with which a user logs in.
    static String loginRequest(String user, String password) {
        return new Gson().toJson(Map.of("name", user, "password", password));
    }

    private static String outcome(HttpResponse<String> response) {
        return response.statusCode() < 300 ? "ok" : response.statusCode() + " " + response.body();
    }

    /// A client of the v3 API.
    interface V3 extends EntranceClient {

        String call(String method, String request) throws Exception;

        WatchReader openWatchStream() throws Exception;

        @Override
        default String read() throws Exception {
            return call("etcdserverpb.KV/Range", "{\"key\":\"aw==\"}");
        }

        @Override
        default String tryRootChange(String mark) throws Exception {
            return call("etcdserverpb.Auth/RoleAdd", "{\"name\":\"" + mark + "\"}");
        }

        @Override
        default WatchReader watch() throws Exception {
            WatchReader feed = openWatchStream();
            feed.readUntil("created");
            return feed;
        }
    }

    record Grpc(Replay server, String token) implements V3 {

        /// Logs in. If the login is refused, the client gets an invalid token.
        static Grpc of(Replay server, String user, String password) throws Exception {
            JsonObject answer = server.run(AccessTable.replayStep(
                    "etcdserverpb.Auth/Authenticate", loginRequest(user, password)));
            return new Grpc(server, answer.has("resp")
                    ? answer.getAsJsonObject("resp").get("token").getAsString() : "invalid");
        }

        @Override
        public String call(String method, String request) throws Exception {
            return AccessTable.call(server, method, request, token);
        }

        @Override
        public WatchReader openWatchStream() throws Exception {
            step("open:'%s',md:{token:'%s'},send:[%s]"
                    .formatted(WATCH_METHOD, token, CREATE_WATCH_REQUEST));
            return new WatchReader(() -> {
                JsonObject got = step("expect:1,quiet_ms:0");
                return got + (got.has("end") ? WatchReader.END : "");
            }, request -> step("send:[" + request + "]"), () -> step("close:true"));
        }

        private JsonObject step(String fields) {
            return assertDoesNotThrow(() -> server.run(
                    JsonParser.parseString("{stream:watch," + fields + "}").getAsJsonObject()));
        }
    }

    /// @param usesWebSocket whether calls to the JSON gateway use WebSockets instead of plain HTTP
    record Gateway(HttpEntrances web, boolean usesWebSocket, String token) implements V3 {

        /// Logs in. If the login is refused, the client gets an invalid token.
        static Gateway of(HttpEntrances web, boolean socket, String user, String password)
                throws Exception {
            JsonObject answer = JsonParser.parseString(web.http().send(
                    web.postRequest("/v3/auth/authenticate",
                            loginRequest(user, password).getBytes(UTF_8), ""),
                    BodyHandlers.ofString()).body()).getAsJsonObject();
            return new Gateway(web, socket,
                    answer.has("token") ? answer.get("token").getAsString() : "invalid");
        }

        @Override
        public String call(String method, String request) throws Exception {
            return usesWebSocket
                    ? web.callOverWebSocket(method, request, token)
                    : web.callOverJson(method, request, token);
        }

        @Override
        public WatchReader openWatchStream() throws Exception {
            if (!usesWebSocket) {
                return WatchReader.of(web.http().send(
                        web.postRequest("/v3/watch", CREATE_WATCH_REQUEST.getBytes(UTF_8), token),
                        BodyHandlers.ofLines()).body());
            }
            var pieces = new FragmentListener(new LinkedBlockingQueue<>());
            WebSocket open = web.connect(WATCH_METHOD, token, pieces)
                    .sendText(CREATE_WATCH_REQUEST, true).join();
            return new WatchReader(pieces.texts()::take, json -> open.sendText(json, true).join(),
                    open::abort);
        }
    }

    record FragmentListener(BlockingQueue<String> texts) implements WebSocket.Listener {

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence piece, boolean last) {
            texts.add(piece.toString());
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            texts.add(WatchReader.END);
            return null;
        }
    }

    /// An HTTP client that sends a user name and a password with each request (Basic
    /// authentication).
    record BasicAuth(HttpClient http, URI server, String user, String password) {

        HttpRequest request(String method, String path, String body) {
            return HttpRequest.newBuilder(server.resolve(path))
                    .method(method, BodyPublishers.ofString(body))
                    .header("Content-Type", "application/json")
                    .header("X-Forwarded-For", AccessTable.FORWARDED_FOR)
                    .header("Authorization", "Basic " + Base64.getEncoder()
                            .encodeToString((user + ":" + password).getBytes(UTF_8))).build();
        }

        HttpResponse<String> send(String method, String path, String body) {
            return http.sendAsync(request(method, path, body), BodyHandlers.ofString()).join();
        }
    }

    record V2(BasicAuth client) implements EntranceClient {

        @Override
        public String read() {
            return outcome(client.send("GET", "/v2/keys/k", ""));
        }

        /// Deletes a missing key. "Key not found" counts as success, because only root gets that
        /// error.
        @Override
        public String tryRootChange(String mark) {
            return outcome(client.send("DELETE", "/v2/keys/" + mark + "?recursive=true", ""))
                    .replaceFirst("(?s)404 .*Key not found.*", "ok");
        }

        /// The HTTP response begins only after the member has registered the watcher.
        @Override
        public WatchReader watch() throws Exception {
            return WatchReader.of(client.http().send(
                    client.request("GET", "/v2/keys/k?wait=true&stream=true", ""),
                    BodyHandlers.ofLines()).body());
        }
    }

    /// A client of kvd's HTTP calls under `/kvd/`.
    record KvdApi(BasicAuth client) implements EntranceClient {

        @Override
        public String read() {
            return outcome(client.send("GET", "/kvd/revision-times", ""));
        }

        @Override
        public String tryRootChange(String mark) {
            return outcome(client.send("POST", "/kvd/lift-limit", "{\"user\":\"" + mark + "\"}"));
        }

        @Override
        public WatchReader watch() {
            throw new UnsupportedOperationException("/kvd/ has no streams");
        }
    }

    record Console(ConsoleClient client) implements EntranceClient {

        static Console of(HttpClient http, URI url, String user, String password) {
            var client = new ConsoleClient(http, url, "");
            client.change("login", loginRequest(user, password));
            return new Console(client);
        }

        @Override
        public String read() {
            return outcome(client.get("keys/value?key=k"));
        }

        @Override
        public String tryRootChange(String mark) {
            return outcome(client.post("access/roles/add", "{'role':'" + mark + "'}"));
        }

        @Override
        public WatchReader watch() throws Exception {
            WatchReader feed =
                    WatchReader.of(client.get("watch?key=k", BodyHandlers.ofLines()).body());
            feed.readUntil("revision");
            return feed;
        }
    }
}
