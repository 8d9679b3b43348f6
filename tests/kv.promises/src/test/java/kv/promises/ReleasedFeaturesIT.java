package kv.promises;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a released version stored besides keys must keep its effect: users, the key index, v2 keys,
/// the files of etcd, limits, times of revisions, audit records, the origin of an alarm, the proof
/// of a founding, quotas, revocations, the marker of a bump, and exports.
@Timeout(180)
class ReleasedFeaturesIT {

    private static final String USERS = "data/4c0bf616/rocksdb-users";
    private static final String INDEX = "data/4c0bf616/mapdb-index";
    private static final String V2 = "data/4c0bf616/rocksdb-v2";
    private static final String TAKEOVER = "data/4c0bf616/rocksdb-takeover";
    private static final String LIMITS = "data/d9b154be/rocksdb-limits";
    private static final String NOSPACE = "data/420b4f05/rocksdb-nospace";
    private static final String FOUNDER = "data/72695def/rocksdb-founder";
    private static final String QUOTAS = "data/be833971/rocksdb-quotas";
    private static final String BUMPED = "data/1be23404/rocksdb-bumped";

    /// The recorded data directories that this class tests, so that [ReleasedDataIT] can skip them.
    static final Set<String> DIRECTORIES =
            Set.of(USERS, INDEX, V2, TAKEOVER, LIMITS, NOSPACE, FOUNDER, QUOTAS, BUMPED);

    @TempDir
    private Path folder;

    @Test
    void usersLogInAndKeepTheirPermissions() throws Exception {
        try (ProcessMember server = Released.start(USERS, folder)) {
            URI url = server.clientUrl();
            String app = token(url, "app", "app-password");
            String editor = token(url, "editor", "changed-password");
            assertEquals(400, login(url, "editor", "editor-password").statusCode());
            assertEquals(400, login(url, "gone", "gone-password").statusCode());

            assertEquals(400, statusOfKeyCall(url, "", "range", "k0001"));
            assertEquals(200, statusOfKeyCall(url, app, "range", "k0001"));
            assertEquals(403, statusOfKeyCall(url, app, "range", "k0101"));
            assertEquals(403, statusOfKeyCall(url, app, "put", "k0001"));
            assertEquals(200, statusOfKeyCall(url, editor, "range", "k0101"));
            assertEquals(403, statusOfKeyCall(url, editor, "range", "inbox"));
            // The key does not exist, so this write leaves the revision as it was recorded.
            assertEquals(200, statusOfKeyCall(url, editor, "deleterange", "inbox"));

            String root = token(url, "root", "root-password");
            assertEquals(200, HttpRequests.post(
                    url.resolve("/v3/auth/disable"), root, Map.of()).statusCode());
            ServedState.assertMatchesRecording(USERS, server);
        }
    }

    @Test
    void founderKeepsItsPasswordAndItsProof() throws Exception {
        Path other = Files.writeString(folder.resolve("password"), "other");
        try (ProcessMember server =
                Released.start(FOUNDER, folder, "--root-password-file=" + other)) {
            URI url = server.clientUrl();
            assertEquals(400, statusOfKeyCall(url, "", "range", "k0001"));
            assertEquals(200, HttpRequests.post(url.resolve("/v3/auth/disable"),
                    token(url, "root", "root-password"), Map.of()).statusCode());
            assertEquals(1, server.metric("kvd_auth_unexpectedly_off"));
            ServedState.assertMatchesRecording(FOUNDER, server);
        }
        assertEquals("", Files.readString(folder.resolve("data/member/founded-alone")));
    }

    @Tag("long")
    @Test
    void founderThatHasMetItsFormerClusterDoesNotStart() throws IOException {
        Path data = Released.unpack(FOUNDER, folder.resolve("data"));
        // This is how 0.7.0 notes the leader of that cluster.
        Files.writeString(data.resolve("member/founded-alone"), "5d20c7a41be96f03\n");
        try (ProcessMember server = ProcessMember.kvd(data)) {
            String log = server.runUntilExit().output();
            assertTrue(log.contains("two clusters have the same id"), log);
        }
    }

    private static HttpResponse<String> login(URI url, String name, String password)
            throws Exception {
        return HttpRequests.post(url.resolve("/v3/auth/authenticate"), "",
                Map.of("name", name, "password", password));
    }

    static String token(URI url, String name, String password) throws Exception {
        HttpResponse<String> response = login(url, name, password);
        assertEquals(200, response.statusCode(), name + ": " + response.body());
        return HttpRequests.json(response).get("token").getAsString();
    }

    /// Returns the HTTP status of a call for one key.
    static int statusOfKeyCall(URI url, String token, String call, String key)
            throws Exception {
        Map<String, String> fields =
                Map.of("key", Base64.getEncoder().encodeToString(key.getBytes(UTF_8)));
        return HttpRequests.post(url.resolve("/v3/kv/" + call), token, fields).statusCode();
    }

    @Test
    void savedKeyIndexWithoutChecksumsIsRebuilt() throws IOException {
        try (ProcessMember server = Released.start(INDEX, folder)) {
            String log = server.log();
            assertTrue(log.contains("it is from another version"), log);
            ServedState.assertMatchesRecording(INDEX, server);
        }
    }

    @Test
    void v2KeysAreServed() throws Exception {
        try (ProcessMember server = Released.start(V2, folder, "--enable-v2")) {
            assertServesV2Keys(V2, server);
            ServedState.assertMatchesRecording(V2, server);
        }
    }

    /// No v2 key has changed since the recovery, so only `_kvd/v2/bumped` raises the index.
    @Test
    void v2IndexStaysRaisedAfterARecovery() throws Exception {
        long index = Released.json(BUMPED).get("v2Index").getAsLong();
        try (ProcessMember server = Released.start(BUMPED, folder, "--enable-v2")) {
            assertServesV2Keys(BUMPED, server);
            ServedState.assertMatchesRecording(BUMPED, server);
            JsonObject created = HttpRequests.json(HttpRequests.post(
                    server.clientUrl().resolve("/v2/keys/dir?value=new"), "", Map.of()));
            assertEquals(index + 1,
                    created.getAsJsonObject("node").get("createdIndex").getAsLong());
        }
    }

    private static void assertServesV2Keys(String name, ProcessMember server) throws Exception {
        JsonObject expected = Released.json(name).getAsJsonObject("v2");
        assertFalse(expected.isEmpty());
        for (String path : expected.keySet()) {
            // The remaining time of a key changes; its `expiration` does not.
            String body = HttpRequests.get(server.clientUrl().resolve("/v2/keys" + path)).body()
                    .replaceAll(",\"ttl\":\\d+", "");
            assertEquals(expected.get(path), new Gson().fromJson(body, JsonObject.class));
        }
    }

    @Test
    void memberThatCameFromEtcdCanStillGoBack() throws Exception {
        try (ProcessMember server = Released.start(TAKEOVER, folder)) {
            ServedState.assertMatchesRecording(TAKEOVER, server);
            assertEquals("3.4.0",
                    HttpRequests.json(HttpRequests.get(server.clientUrl().resolve("/version")))
                            .get("etcdcluster").getAsString());
        }
        String database = "etcd-original/member/snap/db";
        try (ZipFile zip = Released.archive(TAKEOVER)) {
            assertArrayEquals(zip.getInputStream(zip.getEntry(database)).readAllBytes(),
                    Files.readAllBytes(folder.resolve("data").resolve(database)));
        }
    }

    @Test
    void limitsTimesAndAuditRecordsAreKept() throws Exception {
        JsonObject recorded = Released.json(LIMITS);
        try (ProcessMember server = Released.start(LIMITS, folder)) {
            URI url = server.clientUrl();
            assertEquals(recorded.get("limits"), report(url, "limits").get("limits"));
            assertEquals(recorded.get("records"), report(url, "audit").get("records"));
            assertEquals(recorded.get("spans"), report(url, "revision-times").get("spans"));

            assertEquals(429, statusOfKeyCall(url, "", "range", "k0001"));
            report(url, "lift-all-limits");
            ServedState.assertMatchesRecording(LIMITS, server);
        }
    }

    /// The member starts without its revocation list, so it must report the revocation as lost.
    @Test
    void quotasEventsAndRevocationsAreKept() throws Exception {
        JsonObject recorded = Released.json(QUOTAS);
        try (ProcessMember server = Released.start(QUOTAS, folder)) {
            URI url = server.clientUrl();
            Await.until("38 bytes and 3 keys are counted",
                    () -> server.metric("kvd_prefix_quota_used") == 38 + 3);
            assertEquals(recorded.get("quotas"), report(url, "quotas").get("quotas"));
            assertTrue(report(url, "events").getAsJsonArray("events").asList()
                    .containsAll(recorded.getAsJsonArray("events").asList()));
            assertEquals(1, server.metric("kvd_tls_lost_revocations"));

            assertEquals(429, statusOfKeyCall(url, "", "put", "/full/new"));
            ServedState.assertMatchesRecording(QUOTAS, server);
            assertEquals(200, statusOfKeyCall(url, "", "put", "/warned/new"));
            Released.assertOffered("surface/quota-metrics.txt", Surface.metrics(server).stream()
                    .filter(metric -> metric.contains("prefix_quota")).collect(Collectors.toSet()));
        }
    }

    /// `--auto-compaction-mode=space` clears only an alarm that the member itself has raised.
    @Tag("long")
    @Test
    void memberClearsTheAlarmThatItHasRaised() throws Exception {
        try (ProcessMember server = Released.start(NOSPACE, folder)) {
            assertEquals(429, statusOfKeyCall(server.clientUrl(), "", "put", "key"));
            server.stop();
            server.start("--auto-compaction-mode=space");
            Await.until("the alarm is cleared", () -> server.status().getErrorsCount() == 0);
            assertEquals(200, statusOfKeyCall(server.clientUrl(), "", "put", "key"));
        }
    }

    private static JsonObject report(URI url, String call) throws Exception {
        HttpResponse<String> response =
                HttpRequests.post(url.resolve("/kvd/" + call), "", Map.of());
        assertEquals(200, response.statusCode(), response.body());
        return HttpRequests.json(response);
    }

    static List<String> exports() {
        return Released.names("export", ".jsonl");
    }

    @ParameterizedTest
    @MethodSource("exports")
    void exportIsImported(String release) throws IOException {
        String name = "export/" + release;
        try (ProcessMember server = ProcessMember.kvd(folder.resolve("data")).start()) {
            LinkedImage.BUILT.kvsh().succeed("--endpoints", server.clientUrl(),
                    "import", Released.file(name + ".jsonl"));

            var keys = ServedState.keys(server.rpc());
            assertEquals(new Gson().fromJson(Released.json(name), Map.class),
                    keys.stream().map(ServedState.Row::of).collect(Collectors.toMap(
                            ServedState.Row::key, row -> Objects.toString(row.value(), ""))));
            assertEquals(List.of("/app/lock"), keys.stream().filter(key -> key.getLease() != 0)
                    .map(key -> key.getKey().toStringUtf8()).toList());
        }
    }
}
