package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kv.integration.wire.Replay;

/// The permission matrix: calls, callers, and the responses of etcd 3.7.1. Stateless.
final class AccessTable {

    private static final Path TABLE =
            Path.of(System.getProperty("kvd.root"), "tests/golden/api/access.tsv");
    /// The HMAC secret that signs the test's JWTs.
    static final String JWT_SECRET = "a secret of thirty-two characters";
    /// Index of the table's first column whose caller has no client certificate of its own.
    static final int FIRST_TOKEN_COLUMN = 4;
    static final String NO_MESSAGE = "no message";
    /// The value of the header `X-Forwarded-For` that all calls send.
    static final String FORWARDED_FOR = "192.0.2.9";
    private static final long YEAR_2100_EPOCH_SECONDS = 4_102_444_800L;

    /// The user `alice` may read and write the keys from `b` to `c`.
    private static final List<String> SETUP = List.of(
            "Auth/UserAdd {'name': 'root', 'password': 'x'}",
            "Auth/UserGrantRole {'user': 'root', 'role': 'root'}",
            "Auth/UserAdd {'name': 'alice', 'password': 'x'}",
            "Auth/RoleAdd {'name': 'reader'}",
            "Auth/RoleGrantPermission {'name': 'reader',"
                    + " 'perm': {'permType': 'READWRITE', 'key': 'Yg==', 'range_end': 'Yw=='}}",
            "Auth/UserGrantRole {'user': 'alice', 'role': 'reader'}",
            "KV/Put {'key': 'YQ=='}",
            "KV/Put {'key': 'Yg=='}",
            "Lease/LeaseGrant {'ID': '7', 'TTL': '6000'}",
            "Auth/AuthEnable {}");

    private AccessTable() {
    }

    /// The table's lines: the column names, then the method, request and responses of each call.
    static List<String> lines() throws IOException {
        return Files.readAllLines(TABLE);
    }

    /// The token of each caller, from column [#FIRST_TOKEN_COLUMN] on; empty for the anonymous
    /// caller.
    static List<String> tokens(long revision) throws Exception {
        return List.of(
                token("alice", revision, 1, JWT_SECRET),
                token("alice", revision, YEAR_2100_EPOCH_SECONDS,
                        "another key, just as long as that"),
                token("alice", revision - 1, YEAR_2100_EPOCH_SECONDS, JWT_SECRET),
                token("alice", revision, YEAR_2100_EPOCH_SECONDS, JWT_SECRET),
                "",
                token("root", revision, YEAR_2100_EPOCH_SECONDS, JWT_SECRET));
    }

    /// Adds users and keys, turns authentication on, and returns the auth revision.
    static long setUpAuth(Replay server) throws IOException, InterruptedException {
        for (String call : SETUP) {
            String[] parts = call.split(" ", 2);
            JsonObject answer = server.run(replayStep("etcdserverpb." + parts[0], parts[1]));
            assertEquals("ok", outcome(answer), call);
        }
        return authRevision(server);
    }

    static long authRevision(Replay server) throws IOException, InterruptedException {
        return server.run(replayStep("etcdserverpb.Auth/AuthStatus", "{}"))
                .getAsJsonObject("resp").get("authRevision").getAsLong();
    }

    /// Builds the replay step for a call. For a stream, the step expects one response, which is
    /// enough to see whether the stream is allowed.
    static JsonObject replayStep(String method, String request) {
        JsonObject step = new JsonObject();
        step.addProperty("rpc", method);
        if (Replay.streams(method)) {
            JsonArray send = new JsonArray();
            send.add(JsonParser.parseString(request));
            step.add("send", send);
            step.addProperty("expect", 1);
            step.addProperty("quiet_ms", 0);
        } else {
            step.add("req", JsonParser.parseString(request));
        }
        return step;
    }

    /// Makes a call with a token. A call with an empty token is marked as coming from the gateway,
    /// so that the server does not take the user from a client certificate.
    static String call(Replay server, String method, String request, String token)
            throws IOException, InterruptedException {
        JsonObject metadata = new JsonObject();
        metadata.addProperty(token.isEmpty() ? "grpcgateway-accept" : "token", token);
        metadata.addProperty("x-forwarded-for", FORWARDED_FOR);
        JsonObject step = replayStep(method, request);
        step.add("md", metadata);
        return outcome(server.run(step));
    }

    /// The result of a call as the table has it: `ok`, `no message` for an empty stream, or the
    /// text of the error without etcd's prefix.
    static String outcome(JsonObject answer) {
        if (answer.has("recv")) {
            return outcomeOfMessage(answer.getAsJsonArray("recv").get(0).getAsJsonObject());
        }
        JsonObject end = answer.getAsJsonObject(answer.has("err") ? "err" : "end");
        return end == null ? "ok"
                : end.has("message") ? outcomeOfError(end.get("message").getAsString())
                : NO_MESSAGE;
    }

    static String outcomeOfMessage(JsonObject message) {
        return message.has("cancel_reason") ? message.get("cancel_reason").getAsString() : "ok";
    }

    static String outcomeOfError(String text) {
        return text.replaceFirst("^etcdserver: ", "");
    }

    private static String token(String user, long revision, long expiresS, String key)
            throws Exception {
        String content = encode("{\"alg\":\"HS256\",\"typ\":\"JWT\"}") + "."
                + encode("{\"username\":\"" + user + "\",\"revision\":" + revision
                        + ",\"exp\":" + expiresS + "}");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        return content + "." + Base64.getUrlEncoder().withoutPadding()
                .encodeToString(mac.doFinal(content.getBytes(StandardCharsets.UTF_8)));
    }

    private static String encode(String json) {
        return Base64.getUrlEncoder().withoutPadding()
                .encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }
}
