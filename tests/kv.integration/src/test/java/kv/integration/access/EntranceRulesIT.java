package kv.integration.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.EnumSource.Mode.EXCLUDE;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.spi.authentication.AuthenticatorProvider;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.PluginJar;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.integration.access.EntranceClient.BasicAuth;
import kv.integration.wire.Replay;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests logins, audit records and limits at every entrance (protocol, proxy or console) of one
/// member. [EntrancesIT] tests the permissions.
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EntranceRulesIT {

    private static final String PASSWORD = "pass:wörd";
    /// Users with the role root. Some names are prefixes of other names.
    private static final List<String> OPERATORS =
            List.of("ops", "ops:ann", "a:b:c:", " ünï/中 ", "50%3A", "<b>\"\\\t");
    /// A user who may read the key `k`, and nothing else.
    private static final String READER = "app:réader";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private Path backup;
    private ProcessMember server;
    private RunningProcess proxy;
    private ProcessMember v2Proxy;
    private URI proxyUrl;
    private Replay grpc;
    private Replay proxied;
    private EntranceClient.Grpc root;

    enum Entrance { GRPC, GRPC_PROXY, JSON, WEB_SOCKET, V2, V2_PROXY, KVD, CONSOLE }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        backup = Files.createDirectory(folder.resolve("backup-volume"));
        server = ProcessMember.kvd(folder.resolve("data")).start("--storage-engine=heap",
                "--enable-v2", "--listen-admin-urls=http://127.0.0.1:0", "--bcrypt-cost=4",
                "--backup-url=" + backup.toUri(), "--plugin-dir=" + PluginJar.createIn(
                        folder.resolve("plugins"), AuthenticatorProvider.class, TokenPlugin.class));
        proxy = LinkedImage.BUILT.kvd().start("grpc-proxy", "start", "--listen-addr=127.0.0.1:0",
                "--endpoints=" + server.clientUrl());
        v2Proxy = ProcessMember.kvd(folder.resolve("proxy"))
                .launch("--proxy=on", "--initial-cluster=m=" + server.peerUrl());
        grpc = new Replay(server.clientUrl());
        proxyUrl = proxy.awaitUrl("started gRPC proxy");
        proxied = new Replay(proxyUrl);
        v2Proxy.process().awaitLine("endpoints found");
        addUsers();
        write("first");
    }

    private void addUsers() throws Exception {
        root = new EntranceClient.Grpc(grpc, "");
        callAsRoot("Auth/RoleAdd", Map.of("name", "reader"));
        callAsRoot("Auth/RoleGrantPermission",
                Map.of("name", "reader", "perm", Map.of("key", "aw==")));
        addUser(READER, "reader");
        addUser("root", "root");
        for (String name : OPERATORS) {
            addUser(name, "root");
        }
        callAsRoot("Lease/LeaseGrant", Map.of("ID", 7, "TTL", 6000));
        callAsRoot("Auth/AuthEnable", Map.of());
        root = EntranceClient.Grpc.of(grpc, "root", PASSWORD);
    }

    @AfterEach
    void liftLimits() {
        assertEquals(200,
                basicAuthClient("root").send("POST", "/kvd/lift-all-limits", "{}").statusCode());
    }

    @AfterAll
    void stop() {
        http.shutdownNow();
        grpc.close();
        proxied.close();
        proxy.close();
        v2Proxy.close();
        server.close();
    }

    private EntranceClient visit(Entrance entrance, String user, String password) throws Exception {
        var web = new HttpEntrances(http, server.clientUrl());
        return switch (entrance) {
            case GRPC -> EntranceClient.Grpc.of(grpc, user, password);
            case GRPC_PROXY -> EntranceClient.Grpc.of(proxied, user, password);
            case JSON -> EntranceClient.Gateway.of(web, false, user, password);
            case WEB_SOCKET -> EntranceClient.Gateway.of(web, true, user, password);
            case V2 ->
                    new EntranceClient.V2(new BasicAuth(http, server.clientUrl(), user, password));
            case V2_PROXY ->
                    new EntranceClient.V2(new BasicAuth(http, v2Proxy.clientUrl(), user, password));
            case KVD -> new EntranceClient.KvdApi(
                    new BasicAuth(http, server.clientUrl(), user, password));
            case CONSOLE -> EntranceClient.Console.of(http, server.consoleUrl(), user, password);
        };
    }

    /// A user with the least rights that an entrance needs.
    private static String readerAt(Entrance entrance) {
        return entrance == Entrance.V2 || entrance == Entrance.V2_PROXY ? "a:b:c:" : READER;
    }

    private BasicAuth basicAuthClient(String user) {
        return new BasicAuth(http, server.clientUrl(), user, PASSWORD);
    }

    private void callAsRoot(String method, Map<String, ?> request) throws Exception {
        assertEquals("ok", root.call("etcdserverpb." + method, new Gson().toJson(request)), method);
    }

    private void addUser(String name, String role) throws Exception {
        callAsRoot("Auth/UserAdd", Map.of("name", name, "password", PASSWORD));
        callAsRoot("Auth/UserGrantRole", Map.of("user", name, "role", role));
    }

    /// Writes the key `k` in both the v2 and the v3 API.
    private void write(String value) throws Exception {
        callAsRoot("KV/Put", Map.of("key", "aw==", "value", base64(value)));
        assertTrue(basicAuthClient("root").send("PUT", "/v2/keys/k?value=" + value, "")
                .statusCode() < 300);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private void setLimit(String kind, String name, String rate, int amount) {
        assertEquals(200, basicAuthClient("root").send("POST", "/kvd/set-limit",
                new Gson().toJson(Map.of(kind, name, rate + "_per_second", amount))).statusCode());
    }

    private Optional<String> findAuditRecord(String mark) throws IOException {
        return Files.readString(server.directory().resolve("member/audit.log")).lines()
                .filter(line -> line.contains(mark) && line.endsWith("}")).findFirst();
    }

    private String awaitAuditField(String mark, String field) throws IOException {
        Await.until("the audit has " + mark, () -> findAuditRecord(mark).isPresent());
        JsonObject record =
                JsonParser.parseString(findAuditRecord(mark).orElseThrow()).getAsJsonObject();
        return record.has(field) ? record.get(field).getAsString() : "";
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @ParameterizedTest
    @EnumSource
    void everyNameLogsInAndIsRecordedAsItIs(Entrance entrance) throws Exception {
        for (String name : OPERATORS) {
            String mark = entrance + "-name-" + OPERATORS.indexOf(name);
            assertEquals("ok", visit(entrance, name, PASSWORD).tryRootChange(mark), name);
            assertEquals(name, awaitAuditField(mark, "user"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRefusalIsRecordedWithItsUserAndForwardedFor(Entrance entrance) throws Exception {
        String mark = entrance + "-refused";
        assertNotEquals("ok", visit(entrance, READER, PASSWORD).tryRootChange(mark));
        assertEquals("etcdserver: permission denied", awaitAuditField(mark, "result"));
        assertEquals(READER, awaitAuditField(mark, "user"));
        assertEquals(switch (entrance) {
            case CONSOLE -> "127.0.0.1";
            case GRPC_PROXY, V2_PROXY -> AccessTable.FORWARDED_FOR + ", 127.0.0.1";
            default -> AccessTable.FORWARDED_FOR;
        }, awaitAuditField(mark, "forwarded_for"));
    }

    /// The console is excluded, because it makes no call without a login.
    @ParameterizedTest
    @EnumSource(mode = EXCLUDE, names = "CONSOLE")
    void aChangeWithAWrongPasswordIsRecordedWithoutAUser(Entrance entrance) throws Exception {
        String mark = entrance + "-stranger";
        assertNotEquals("ok", visit(entrance, "ops:ann", "wrong").tryRootChange(mark));
        assertContains("auth", awaitAuditField(mark, "result"));
        assertEquals("", awaitAuditField(mark, "user"));
    }

    @Test
    void refusedChangesOfMembersInTheV2ApiAreRecorded() throws Exception {
        String urls = "{\"peerURLs\":[\"http://%s.invalid:1\"]}";
        basicAuthClient(READER).send("POST", "/v2/members", urls.formatted("added"));
        basicAuthClient(READER).send("PUT", "/v2/members/1234", urls.formatted("updated"));
        basicAuthClient(READER).send("DELETE", "/v2/members/abcd", "");
        for (String mark : List.of("added.invalid", "updated.invalid", "member=abcd")) {
            assertEquals("etcdserver: permission denied", awaitAuditField(mark, "result"));
        }
    }

    /// Deleting the user invalidates a plugin's token just as expiry does, so the test needs no
    /// clock.
    @ParameterizedTest
    @EnumSource
    void aTokenEndsForCallsAndStreams(Entrance entrance) throws Exception {
        String user = "guest-" + entrance;
        addUser(user, "root");
        EntranceClient visitor = visit(entrance, user, TokenPlugin.PREFIX + user);
        assertEquals("ok", visitor.read());
        try (WatchReader feed = entrance == Entrance.KVD ? null : visitor.watch()) {
            callAsRoot("Auth/UserDelete", Map.of("name", user));
            if (feed != null) {
                feed.readUntil(WatchReader.END);
            }
        }
        assertNotEquals("ok", visitor.read());
    }

    @ParameterizedTest
    @EnumSource
    void limitsRefuseCallsButNoLogin(Entrance entrance) throws Exception {
        String user = readerAt(entrance);
        for (var subject : Map.of("user", user, "address", "127.0.0.1").entrySet()) {
            setLimit(subject.getKey(), subject.getValue(), "requests", 0);
            assertContains("is limited to 0 requests", visit(entrance, user, PASSWORD).read());
            liftLimits();
        }
    }

    /// The request is smaller than the bytes that the limit allows per second, and the response is
    /// far larger.
    @ParameterizedTest
    @EnumSource(mode = EXCLUDE, names = "KVD")
    void responsesCountForALimitOfBytes(Entrance entrance) throws Exception {
        write("x".repeat(3_000));
        EntranceClient visitor = visit(entrance, readerAt(entrance), PASSWORD);
        setLimit("user", readerAt(entrance), "bytes", 50);
        visitor.read();
        assertContains("is limited to 50 bytes", visitor.read());
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "GRPC_PROXY", "WEB_SOCKET"})
    void anOpenStreamKeepsItsWatchersButGetsNoNewOnes(Entrance entrance) throws Exception {
        try (WatchReader feed = visit(entrance, READER, PASSWORD).watch()) {
            setLimit("user", READER, "requests", 0);
            feed.send(EntranceClient.CREATE_WATCH_REQUEST);
            assertContains("code = ResourceExhausted", feed.readUntil("is limited"));
            write("goes-on");
            feed.readUntil(base64("goes-on"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "GRPC_PROXY", "WEB_SOCKET"})
    void eventsWaitUntilTheirBytesAreAllowed(Entrance entrance) throws Exception {
        try (WatchReader feed = visit(entrance, READER, PASSWORD).watch()) {
            setLimit("user", READER, "bytes", 0);
            write("held");
            feed.send(EntranceClient.CREATE_WATCH_REQUEST);
            assertFalse(feed.readUntil("is limited").contains(base64("held")));
            liftLimits();
            feed.readUntil(base64("held"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"V2", "V2_PROXY"})
    void aStreamOfTheV2ApiEndsAboveItsLimit(Entrance entrance) throws Exception {
        try (WatchReader feed = visit(entrance, readerAt(entrance), PASSWORD).watch()) {
            setLimit("user", readerAt(entrance), "bytes", 0);
            write("last");
            assertContains("last", feed.readUntil(WatchReader.END));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRPC", "GRPC_PROXY", "JSON", "WEB_SOCKET"})
    void aBlockedAddressLogsInRenewsLeasesAndChecksHealth(Entrance entrance) throws Exception {
        setLimit("address", "127.0.0.1", "bytes", 0);
        var visitor = (EntranceClient.V3) visit(entrance, READER, PASSWORD);
        assertEquals("ok", visitor.call("etcdserverpb.Lease/LeaseKeepAlive", "{\"ID\":7}"));
        assertEquals("ok", visitor.call("etcdserverpb.Maintenance/Alarm", "{}"));
        assertEquals("permission denied",
                visitor.call("etcdserverpb.KV/Range", "{\"key\":\"aGVhbHRo\"}"));
    }

    @Test
    void noLimitFailsAPageOfHealth() {
        setLimit("address", "127.0.0.1", "bytes", 0);
        for (URI page : List.of(server.clientUrl().resolve("/health"),
                server.clientUrl().resolve("/readyz"), server.clientUrl().resolve("/livez"),
                v2Proxy.clientUrl().resolve("/health"),
                proxyUrl.resolve("/health"), proxyUrl.resolve("/proxy/health"))) {
            var response = basicAuthClient("root").send("GET", page.toString(), "");
            assertEquals(200, response.statusCode(), page + " " + response.body());
        }
    }

    @Test
    void onlyRootReadsTheErrorOfTheBackup() throws Exception {
        Files.move(backup, backup.resolveSibling("gone"));
        write("lost");
        Await.until("root is told", () -> basicAuthClient("ops").send("GET", "/kvd/backup", "")
                .body().contains("backup-volume"));
        var console = (EntranceClient.Console) visit(Entrance.CONSOLE, READER, PASSWORD);
        for (String shown : List.of(basicAuthClient(READER).send("GET", "/kvd/backup", "").body(),
                console.client().get("status").body())) {
            assertContains("only root sees the error", shown);
            assertFalse(shown.contains("backup-volume"), shown);
        }
    }
}
