package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the guards on a server with TLS and users. The member's certificate names the user root,
/// so a call without a user's token would have all rights.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class ConsoleGuardsIT {

    private static final String SAVE = "{'key':'/app/new','value':'','modified':0}";

    @AutoClose
    private ProcessMember server;
    @AutoClose
    private HttpClient http;
    private URI console;
    private ConsoleClient root;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        var own = PemCertificate.selfSigned(folder.resolve("member.pem"), "/CN=root");
        server = ProcessMember.kvd(folder.resolve("data")).withTls(own).start(
                "--listen-admin-urls", "https://127.0.0.1:0",
                "--client-cert-auth", "--trusted-ca-file", own.file(),
                "--bcrypt-cost", "4", "--warning-apply-duration", "1ns");
        http = HttpClient.newBuilder().sslContext(own.sslContext()).build();
        console = server.consoleUrl();
        ConsoleClient guest = with("");
        guest.change("access/roles/add", "{'role':'reader'}");
        guest.change("access/roles/grant",
                "{'role':'reader','type':'read','key':'/app/','prefix':true}");
        guest.change("access/users/add", "{'user':'alice','password':'alice-password'}");
        guest.change("access/users/grant", "{'user':'alice','role':'reader'}");
        guest.change("keys/save", "{'key':'other','value':'','modified':0}");
        guest.enableUsers();
        root = loggedIn("root");
    }

    private ConsoleClient with(String cookie) {
        return new ConsoleClient(http, console, cookie);
    }

    private static String login(String user) {
        return "{'name':'" + user + "','password':'" + user + "-password'}";
    }

    private ConsoleClient loggedIn(String user) {
        ConsoleClient client = with("");
        client.change("login", login(user));
        return client;
    }

    private static void assertStatus(int status, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), () -> response.uri() + " " + response.body());
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    /// The data of the first events of a stream.
    private List<String> events(String call, int count) {
        try (Stream<String> lines = root.get(call, BodyHandlers.ofLines()).body()) {
            return lines.filter(line -> line.startsWith("data: ")).limit(count).toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys/value?key=other", "keys/history?key=other",
        "keys/revision?key=other", "keys/download?key=other",
        "access", "audit", "events", "plugins", "maintenance/snapshot"})
    void readsNeedTheRight(String call) {
        assertStatus(401, with("").get(call));
        assertStatus(403, loggedIn("alice").get(call));
        assertStatus(200, root.get(call));
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys/level", "keys/level?repeated=true", "keys/search?text=othe"})
    void listsHaveOnlyReadableKeys(String call) {
        assertStatus(401, with("").get(call));
        var ofAlice = loggedIn("alice").get(call);
        assertStatus(200, ofAlice);
        assertFalse(ofAlice.body().contains("other"), ofAlice.body());
        assertContains("other", root.get(call).body());
    }

    @Test
    void theOverviewOnLoopbackLendsNobodyTheMembersCertificate(@TempDir Path folder)
            throws IOException {
        var own = PemCertificate.selfSigned(folder.resolve("member.pem"), "/CN=root");
        try (var local = ProcessMember.kvd(folder.resolve("data")).withTls(own).start(
                "--listen-admin-urls=http://127.0.0.1:0", "--client-cert-auth", "--bcrypt-cost=4",
                "--trusted-ca-file", own.file(), "--root-password-file",
                Files.writeString(folder.resolve("password"), "secret"))) {
            var visitor = new ConsoleClient(http, local.consoleUrl(), "");
            // On a busy machine, the first call to the member may time out.
            Await.until("the overview demands a login",
                    () -> visitor.get("status").statusCode() == 401);
        }
    }

    @Test
    void repeatedReadsOfAnOrdinaryUserDoNotFillTheLog() {
        ConsoleClient alice = loggedIn("alice");
        double before = committedEntries();
        for (int i = 0; i < 10; i++) {
            List.of("keys/revision", "keys/level?repeated=true", "keys/count?repeated=true")
                    .forEach(call -> assertStatus(200, alice.get(call)));
        }
        assertTrue(committedEntries() - before < 10);
    }

    private double committedEntries() {
        return with("").get(server.clientUrl().resolve("/metrics").toString()).body().lines()
                .filter(line -> line.startsWith("etcd_server_proposals_committed_total "))
                .mapToDouble(line -> Double.parseDouble(line.split(" ")[1])).max().orElseThrow();
    }

    @Test
    void changesNeedTheRight() {
        ConsoleClient alice = loggedIn("alice");
        Map.of("keys/save", SAVE, "keys/reveal", "{'key':'other'}",
                "access/users/grant", "{'user':'alice','role':'root'}",
                "maintenance/log", "{'level':'debug'}").forEach((call, json) -> {
                    assertStatus(401, with("").post(call, json));
                    assertStatus(403, alice.post(call, json));
                });
        assertTrue(alice.value("/app/new").isEmpty());
    }

    @Test
    void showsTheClusterOverTls() throws IOException {
        Await.until("the member is healthy", () -> root.get("status").body().contains("Healthy"));
        Await.until("its metrics are read",
                () -> root.get("members").body().contains("certificateExpiry"));
        JsonObject member = ConsoleClient.json(root.get("status"))
                .getAsJsonArray("members").get(0).getAsJsonObject();
        assertTrue(member.has("dbBytes") && !member.has("silence"), member.toString());
        assertContains("root may read and change", root.get("access/test?user=root&key=a").body());
        assertContains("There is no lease 1", root.get("leases/keys?id=1").body());
    }

    @Test
    void refusesOtherSitesDespiteTheCookie() {
        assertStatus(403, root.post("keys/save", SAVE, "Origin", "https://other.example"));
        assertStatus(403, root.post("keys/save", SAVE, "Origin", "null"));
        assertStatus(403, root.post("keys/save", SAVE, "Sec-Fetch-Site", "same-site"));
        assertStatus(415, root.post("keys/save", SAVE, "Content-Type", "text/plain"));
    }

    @Test
    void aLoginNeverKeepsTheSessionId() {
        String known = loggedIn("alice").cookie();
        String set = with(known).post("login", login("root")).headers()
                .firstValue("Set-Cookie").orElseThrow();
        assertTrue(set.matches("__Host-.*; HttpOnly; SameSite=Strict; Secure"), set);
        assertStatus(401, with(known).get("keys/value?key=/app/a"));
    }

    @Test
    void aLogoutEndsTheSessionAndItsWatches() {
        ConsoleClient alice = loggedIn("alice");
        ConsoleClient copy = with(alice.cookie());
        try (Stream<String> lines = alice.get("watch?key=/app/a", BodyHandlers.ofLines()).body()) {
            alice.change("logout", "{}");
            root.put("/app/a", "after the logout");
            assertContains("Log in again.", lines.filter(line -> line.matches(".*(error|after).*"))
                    .findFirst().orElseThrow());
        }
        assertStatus(401, copy.get("keys/value?key=/app/a"));
    }

    @Test
    void makesUsersWaitAfterWrongPasswords() {
        List<Integer> statuses = Stream.generate(
                () -> with("").post("login", login("nobody")).statusCode()).limit(12).toList();
        assertEquals(Collections.nCopies(5, 401), statuses.subList(0, 5));
        assertTrue(statuses.contains(429), statuses.toString());
        assertContains("nobody at 127.0.0.1: login: refused", root.get("audit").body());
    }

    @Test
    void aConfirmationIsForOneRequestOfOneSession() {
        String run = "transactions/run";
        String json = "{'then':[{'do':'delete','key':'/old/','prefix':true}]}";
        String header = "Confirmation";
        assertStatus(428, root.post(run, json));
        assertStatus(428, root.post(run, json, header, root.token(run, "{}")));
        assertStatus(428, root.post(run, json, header, loggedIn("root").token(run, json)));

        String forFewerKeys = root.token(run, json);
        root.put("/old/a", "");
        root.put("/old/b", "");
        assertStatus(409, root.post(run, json, header, forFewerKeys));
        String token = root.token(run, json);
        assertContains("\"keys\":2", root.post(run, json, header, token).body());
        assertStatus(428, root.post(run, json, header, token));
    }

    @Test
    void onlyARevealReturnsAMaskedValue() {
        String key = "/tenant-a/secrets/a";
        long revision = root.put(key, "hush");
        List.of(root.value(key), ConsoleClient.json(root.get("keys/history?key=" + key)),
                root.get("keys/compare?from=1&key=" + key).body(),
                root.change("keys/save", "{'key':'" + key + "','value':'','modified':0}"),
                root.change("transactions/try", "{'then':[{'do':'get','key':'" + key + "'}]}"),
                events("watch?revision=" + revision, 2))
                .forEach(answer -> assertFalse(answer.toString().contains("hush"), "" + answer));
        assertContains("\"keys\":[]", root.get("keys/search?values=true&text=hush").body());
        assertStatus(403, root.post("transactions/try",
                "{'if':[{'key':'" + key + "','target':'value','is':'<','value':'i'}]}"));
        assertContains("hush", root.post("keys/reveal", "{'key':'" + key + "'}").body());
    }

    @Test
    void auditsAtEveryLogLevelWithoutValues() {
        root.change("maintenance/log", "{'level':'error'}");
        String json = "{'then':[{'do':'put','key':'audited','value':'private'}]}";
        root.change("transactions/run", json, "Confirmation", root.token("transactions/run", json));
        root.get("maintenance/snapshot");
        String audit = root.get("audit").body();
        assertContains("audited", audit);
        assertContains("root at 127.0.0.1: maintenance/snapshot: done", audit);
        assertFalse(audit.contains("private") || audit.contains("-password"), audit);
    }

    @Test
    void aWatchReportsOnlyTheRevisionsThatItHasSent() {
        long first = root.put("resumed", "");
        root.put("later", "");
        List<String> events = events("watch?key=resumed&revision=" + first, 2);
        assertContains("data: {\"revision\":" + (first - 1) + ",", events.getFirst());
        assertContains("data: {\"revision\":" + first + ",", events.getLast());
    }

    @Test
    void theHistoryListsDeletions() {
        root.change("keys/delete", "{'key':'gone','modified':" + root.put("gone", "") + "}");
        assertContains("\"deleted\":true", root.get("keys/history?key=gone").body());
    }

    @Test
    void decodesAValueThatIsTooLargeToShow() {
        root.put("large", "[\\'" + "€".repeat(70_000) + "\\']");
        assertTrue(root.value("large").getAsJsonObject("forms").has("JSON"));
    }

    @Test
    void revealsAndRestoresAValueThatACompactionHasKept() {
        long removed = root.put("aged", "removed");
        long kept = root.put("aged", "kept");
        String compaction = "{'revision':" + root.put("newer", "") + "}";
        root.change("maintenance/compact", compaction,
                "Confirmation", root.token("maintenance/compact", compaction));
        String value = "{'key':'aged','revision':" + kept;
        assertContains("kept", root.post("keys/reveal", value + "}").body());
        root.change("keys/delete", "{'key':'aged','modified':" + root.put("aged", "last") + "}");
        root.change("keys/restore", value + ",'modified':0}");
        assertEquals("kept", root.value("aged").get("text").getAsString());
        assertStatus(400, root.get("keys/value?key=aged&revision=" + removed));
    }

    @Test
    void warnsBeforeAddingAMemberWithAVote() {
        String member = "{'name':'second','peerUrls':'" + console + "'}";
        assertContains("The cluster stops until it has started", root.post("confirmations",
                "{'call':'members/add','request':" + member + "}").body());
    }
}
