package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.member.config.PluginConfig;
import kv.server.plugin.PluginCatalog;
import kv.testing.Polling;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Counting, audit and kvd's own calls, on one member with users.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TrackedCallsTest {
    private static final String PASSWORD = "a-secret-password";
    private static final Pattern TEXT = Pattern.compile("<(.*?)>");

    @TempDir
    static Path directory;
    private static TestServer server;
    private static ClientSession session;
    private static String root = "";
    private static String alice;

    @BeforeAll
    static void start() throws IOException {
        server = TestServer.start(directory, "--bcrypt-cost=4", "--heartbeat-interval=10",
                "--election-timeout=100", "--warning-unary-request-duration=1ns");
        session = PluginCatalog.open(PluginConfig.STANDARD).client()
                .connect(ClientOptions.to(List.of(server.url().toString())));
        for (String user : List.of("root", "alice")) {
            call(root, "auth/user/add", "{'name':'" + user + "','password':'" + PASSWORD + "'}");
        }
        call(root, "auth/user/grant", "{'user':'root','role':'root'}");
        call(root, "auth/enable", "{}");
        root = logIn("root");
        alice = logIn("alice");
    }

    @AfterAll
    static void stop() {
        session.close();
        server.close();
    }

    private static String logIn(String user) throws IOException {
        return call("", "auth/authenticate",
                "{'name':'" + user + "','password':'" + PASSWORD + "'}")
                .replaceFirst("(?s).*'token':'(.*?)'.*", "$1");
    }

    /// Calls the JSON gateway. Texts in angle brackets are sent in base64.
    private static String call(String token, String path, String json) throws IOException {
        return server.ask("/v3/" + path, TEXT.matcher(json).replaceAll(t -> base64(t.group(1))),
                token.isEmpty() ? "Accept: */*" : "Authorization: " + token);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static ClientCall as(String token) {
        return ClientCall.unlimited().with(Map.of("token", token));
    }

    private static JsonObject ask(ClientCall caller, String name, String json) {
        return JsonParser.parseString(session.post(
                server.url().toString(), "/kvd/" + name, json, caller)).getAsJsonObject();
    }

    private static Optional<JsonObject> find(JsonElement list, String text) {
        return list.getAsJsonArray().asList().stream()
                .filter(one -> one.toString().replace('"', '\'').contains(text))
                .map(JsonElement::getAsJsonObject).findFirst();
    }

    private static Optional<JsonObject> record(String text) {
        return find(ask(as(root), "audit", "{}").get("records"), text);
    }

    private static String fields(JsonObject json, String... names) {
        return String.join(" ", List.of(names).stream()
                .map(name -> json.get(name).getAsString()).toList());
    }

    /// Waits for a row in the report of clients, because a call is counted only after its response.
    private static JsonObject counted(String what, String table, String text) {
        return Stream.generate(() -> ask(as(root), "clients", "{}"))
                .flatMap(report -> find(report.getAsJsonObject(what).getAsJsonObject(table)
                        .get("rows"), text).stream()).findFirst().orElseThrow();
    }

    /// Waits for a group in the report of slow requests, and returns the times of its stages.
    private static JsonObject slowGroup(String text) {
        return Stream.generate(() -> ask(as(root), "slow", "{}").get("groups"))
                .flatMap(groups -> find(groups, text).stream()).findFirst().orElseThrow()
                .getAsJsonObject("stages_ns");
    }

    private static void put(String key, int valueBytes) {
        var reply = new AwaitedReply<PutResponse>();
        session.services().find(KvService.class).orElseThrow().put(as(root),
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[valueBytes])).build(), reply);
        reply.await();
    }

    @Test
    void countsRequestsAndRefusalsByUserAndPrefix() throws IOException {
        put("/counted/a/1", 5_000);
        call(alice, "kv/range", "{'key':'</counted/a/2>'}");
        JsonObject row = counted("requests", "prefixes", "/counted/a/','count':2");
        assertEquals("1 127.0.0.1", fields(row, "errors", "address"));
        assertEquals(5_000, row.get("received_bytes").getAsLong(), 100);
        assertTrue(counted("requests", "users", "'alice'").get("errors").getAsLong() > 0);
    }

    @Test
    void countsWatchersWhileTheyExist() throws IOException {
        try (Socket watch = TestServer.send(server.url(), "/v3/watch",
                "{'create_request':{'key':'" + base64("/watched/a") + "'}}",
                "Authorization: " + root)) {
            assertTrue(TestServer.lines(watch).lines().anyMatch(line -> line.contains("created")));
            assertEquals("1 root",
                    fields(counted("watchers", "prefixes", "/watched/"), "count", "user"));
        }
        Polling.await(() ->
                !ask(as(root), "clients", "{}").get("watchers").toString().contains("/watched/"));
    }

    @Test
    void slowRequestsSayWhereTheirTimeWent() {
        put("/slow/1", 1);
        put("/slow/2", 1);
        JsonObject stages = slowGroup(
                "'KV/Put','prefix':'/slow/','user':'root','address':'127.0.0.1','count':2");
        List.of("waiting", "consensus", "apply", "read")
                .forEach(stage -> assertTrue(stages.get(stage).getAsLong() > 0, stage));
    }

    @Test
    void recordsADeletionWhoseResponseIsSentInParts() {
        put("/large/1", 1_000_000);
        put("/large/2", 1_000_000);
        var reply = new AwaitedReply<DeleteRangeResponse>();
        session.services().find(KvService.class).orElseThrow().deleteRange(as(root),
                DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("/large/"))
                        .setRangeEnd(ByteString.copyFromUtf8("/large0")).setPrevKv(true).build(),
                reply);
        long revision = reply.await().getHeader().getRevision();
        JsonObject record = find(ask(as(root), "audit", "{revisions:[" + revision + "]}")
                .get("records"), "{'key':'/large/','end':'/large0'}").orElseThrow();
        assertEquals("root KV/DeleteRange 2 ok",
                fields(record, "user", "call", "changed", "result"));
        assertTrue(record("/large/1").isEmpty());
        assertTrue(slowGroup("DeleteRange','prefix':'/large/").get("sending").getAsLong() > 0);
    }

    @Test
    void recordsRefusalsAndTheBranchThatHasRun() throws IOException {
        call(alice, "kv/compaction", "{'revision':1}");
        assertEquals("alice revision=1 etcdserver: permission denied",
                fields(record("KV/Compact").orElseThrow(), "user", "detail", "result"));
        call(root, "kv/txn", "{'success':[{'request_put':{'key':'</txn/p>','value':'<hidden>'}},"
                + "{'request_delete_range':{'key':'</txn/a>','range_end':'</txn/b>'}}],"
                + "'failure':[{'request_delete_range':{'key':'<x>','range_end':'<y>'}}]}");
        assertTrue(record("'keys':[{'key':'/txn/p'},{'key':'/txn/a','end':'/txn/b'}],'changed':1")
                .isPresent());
        String file = Files.readString(directory.resolve("member/audit.log"));
        assertTrue(file.contains("user=alice"));
        List.of(PASSWORD, root, alice, "hidden", base64("hidden"))
                .forEach(secret -> assertFalse(file.contains(secret), secret));
    }

    @Test
    void recordsTheKeysOfRevokedAndExpiredLeases() throws IOException {
        call(root, "lease/grant", "{'ID':1,'TTL':1}");
        call(root, "kv/put", "{'key':'</expired>','lease':1}");
        call(root, "lease/grant", "{'ID':2,'TTL':600}");
        call(root, "kv/put", "{'key':'</revoked>','lease':2}");
        call(root, "lease/revoke", "{'ID':2}");
        assertEquals("root Lease/LeaseRevoke 1",
                fields(record("/revoked").orElseThrow(), "user", "call", "changed"));
        Polling.await(() -> !record("/expired").isEmpty());
        assertEquals("member Lease/Expire lease=1",
                fields(record("/expired").orElseThrow(), "address", "call", "detail"));
    }

    private static KvException refusal(ClientCall caller, String name, String json) {
        return assertThrows(KvException.class, () -> ask(caller, name, json));
    }

    private static ClientCall withPassword(String login) {
        return ClientCall.unlimited().with(Map.of("authorization", "Basic " + base64(login)));
    }

    @Test
    void onlyRootGetsReports() {
        for (String name : List.of("clients", "slow", "audit", "events", "user")) {
            assertEquals(List.of(ErrorCode.USER_EMPTY, ErrorCode.INVALID_AUTH_TOKEN,
                    ErrorCode.PERMISSION_DENIED, ErrorCode.PERMISSION_DENIED,
                    ErrorCode.AUTH_FAILED, ErrorCode.AUTH_FAILED),
                    List.of(ClientCall.unlimited(), as("wrong.1"), as(alice),
                            withPassword("alice:" + PASSWORD), withPassword("root:wrong"),
                            withPassword("nobody")).stream()
                            .map(caller -> refusal(caller, name, "{}").code().orElseThrow())
                            .toList());
        }
        assertTrue(ask(withPassword("root:" + PASSWORD), "slow", "{}").has("groups"));
        assertEquals(1, ask(as(alice), "members", "{}").getAsJsonArray("members").size());
    }

    @Test
    void recordsARequestAsItsHandlerHasReadIt() {
        ask(as(root), "set-limit?user=queried&requests_per_second=7", "");
        ask(as(root), "set-limit", " ".repeat(600) + "{user:padded,requests_per_second:7}");
        assertTrue(record("queried").isPresent());
        assertTrue(record("padded").isPresent());
    }

    @Test
    void refusesWhatIsNoCallOfThisMember() {
        assertEquals(StatusCode.UNIMPLEMENTED, refusal(as(root), "other", "{}").status());
        assertEquals(StatusCode.UNAVAILABLE, refusal(as(root), "slow?member=1", "{}").status());
        for (String json : List.of("[]", "{", "{limit:x}", "{revisions:1}", "{limit:[]}")) {
            assertEquals(StatusCode.INVALID_ARGUMENT, refusal(as(root), "audit", json).status());
        }
    }

    @Test
    void recordsAllWritesOnDemandAndServesWithoutItsFile(@TempDir Path other) throws IOException {
        Path folder = Files.createDirectory(other.resolve("audit"));
        try (TestServer member = TestServer.start(other.resolve("data"), "--audit-writes",
                "--audit-file=" + folder.resolve("a.log"),
                "--heartbeat-interval=10", "--election-timeout=100")) {
            Files.delete(folder);
            assertTrue(member.ask("/v3/kv/put", "{'key':'YQ=='}").contains("'revision':'2'"));
            String lost = "kvd_audit_lost_records_total";
            Polling.await(() -> TestServer.metricSum(member.ask("/metrics", ""), lost) >= 1);
            Files.createDirectory(folder);
            member.ask("/v3/lock/lock", "{'name':'YQ=='}");
            String records = member.ask("/kvd/audit?limit=9", "");
            assertTrue(records.contains("'call':'audit/Lost','detail':'records=1'"), records);
            assertTrue(records.contains("'call':'Lock/Txn','keys':[{'key':'a/"), records);
        }
    }
}
