package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The guards of the console's calls for many keys.
@Tag("long")
@Timeout(120)
class BulkCallsIT {

    private static final String RECORD = "{'key':'/b/1','value':'x'}";

    @TempDir
    private Path data;
    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();
    @AutoClose
    private ProcessMember server;
    private ConsoleClient api;

    private void start(Object... flags) throws IOException {
        server = ProcessMember.kvd(data).with("--listen-admin-urls", "http://127.0.0.1:0");
        api = new ConsoleClient(http, server.start(flags).consoleUrl(), "");
        server.rpc().put("/a/1", "x");
    }

    private static String upload(String file, String more) {
        return "{'file64':'%s'%s}".formatted(Base64.getEncoder()
                .encodeToString(file.replace('\'', '"').getBytes(StandardCharsets.UTF_8)), more);
    }

    private static void assertResponse(int status, String text, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        assertTrue(response.body().contains(text.replace('\'', '"')), response.body());
    }

    @Test
    void revealsNothingOfAMaskedValue() throws IOException {
        start();
        api.put("/s/secrets/1", "x");
        for (String call : List.of("keys/copy", "keys/rename")) {
            assertResponse(409, "is masked", api.post(call, "{'prefix':'/s/secrets/','to':'/a/'}"));
        }
        assertResponse(200, "'replaced':1,'same':0", api.post("keys/import",
                upload("{'key':'/s/secrets/1','value':'x'}", ",'preview':true")));
        assertResponse(200, "'keys':[]",
                api.get("keys/search?prefix=/s/&values=true&regex=true&text=x%2B"));
        assertResponse(200, "'created':1", api.post("keys/rename", "{'prefix':'/s/','to':'/t/'}"));
    }

    @Test
    void bringsBackNeitherALockNorAKeyThatWasDeletedAgain() throws IOException {
        start();
        var kvsh = LinkedImage.BUILT.kvsh().with("--endpoints", server.clientUrl());
        String lease = Long.toHexString(
                Long.parseLong(kvsh.succeed("lease", "grant", "600").split(" ")[1], 16));
        String lock = "{'key':'/a/job/" + lease + "','modified':0,";
        long held = server.revision() + 1;
        kvsh.succeed("-c", "put /a/job/" + lease + " x --lease " + lease
                + "; del /a/ --prefix; put /a/1 y; del /a/1");

        assertResponse(409, "lock", api.post("keys/restore", lock + "'revision':" + held + "}"));
        assertResponse(409, "lock",
                api.post("keys/save", lock + "'value':'x','lease':'" + lease + "'}"));
        String undelete = "{'key':'/a/1','modified':0,'revision':%d,'deletion':%d}";
        assertResponse(409, "stays deleted",
                api.post("keys/restore", undelete.formatted(held, held + 1)));
        assertResponse(200, "'done':true",
                api.post("keys/restore", undelete.formatted(held + 2, held + 3)));
    }

    @Test
    void aRefusedImportOrDeletionChangesNothing() throws IOException {
        start();
        String deletion = "{'selection':[{'key':'/a/1'},{'key':'/c/','folder':true}],'revision':2}";
        String token = api.token("keys/delete-selection", deletion);
        long revision = api.put("/c/new", "");
        assertResponse(409, "in the meantime",
                api.post("keys/delete-selection", deletion, "Confirmation", token));
        assertResponse(400, "cannot be imported",
                api.post("keys/import", upload(RECORD.repeat(200) + "{", "")));
        assertResponse(413, "3 MB",
                api.post("keys/import", upload(RECORD + " ".repeat(3_000_000), "")));
        assertResponse(413, "200,000", api.post("keys/import",
                upload("{'key':'a','value_json':" + Collections.nCopies(200_000, 1) + "}", "")));
        assertResponse(400, "1 to 128", api.post("keys/export-selection",
                "{'selection':" + Collections.nCopies(129, "{'key':'a'}") + "}"));
        assertEquals(revision, api.revision());
    }

    @Test
    void keepsLeasesAndBinaryKeysAndExportsEachKeyOnce() throws IOException {
        start();
        String file = "{'lease':'7b','ttl':600}{'key_base64':'/wE=','lease':'7b','value':'x'}";
        api.change("keys/import", upload(file, ",'preview':true"));
        assertResponse(200, "'total':0", api.get("leases"));
        api.change("keys/import", upload(file, ""));
        assertResponse(200, "'wrote':true",
                api.post("keys/rename", "{'prefix64':'/w==','to64':'/g=='}"));
        assertResponse(200, """
                {'key':'/a/1','value':'x'}
                {'lease':'7b','ttl':600}
                {'key_base64':'/gE=','lease':'7b','value':'x'}
                {'end':true}""", api.post("keys/export-selection",
                "{'selection':[{'key64':'/gE='},{'key64':'/g==','folder':true},{'key':'/a/1'}]}"));
    }

    @Test
    void anActionIsUndoneOnceAndOnlyByItsUser() throws IOException {
        start();
        api.change("keys/copy", "{'prefix':'/a/','to':'/b/','action':'first'}");
        api.change("keys/copy", "{'prefix':'/a/','to':'/c/','action':'second'}");
        assertResponse(200, "'changed':1", api.post("keys/undo", "{'action':'first'}"));
        assertResponse(410, "no writes", api.post("keys/undo", "{'action':'first'}"));

        api.enableUsers();
        assertResponse(401, "Log in", api.post("keys/undo", "{'action':'of a former session'}"));
        api.change("login", "{'name':'root','password':'root-password'}");
        assertResponse(410, "no writes", api.post("keys/undo", "{'action':'second'}"));
    }

    @Test
    void anActionWhoseNameCannotBeKeptIsRefused() throws IOException {
        start();
        String action = ",'action':'" + "n".repeat(65) + "'}";
        assertResponse(400, "at most 64",
                api.post("keys/rename", "{'prefix':'/a/','to':'/b/'" + action));
        String deletion = "{'prefix':'/a/','revision':2" + action;
        assertResponse(400, "at most 64", api.post("keys/delete-all", deletion,
                "Confirmation", api.token("keys/delete-all", deletion)));
    }

    @Test
    void aRepeatedRequestKeepsItsUndoAndAContinuedUndoBlamesNobody() throws IOException {
        start();
        api.change("keys/import", upload(RECORD, ",'action':'twice'"));
        api.change("keys/import",
                upload("{'key':'/a/1','value':'a b'}", ",'action':'twice','replaceUpTo':9"));
        // The alarm lets the undo delete the first key, but not restore the second.
        server.rpc().unary("etcdserverpb.Maintenance/Alarm", AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE).setAlarm(AlarmType.NOSPACE)
                .setMemberID(server.id()).build(), AlarmResponse.getDefaultInstance());
        assertResponse(429, "halfway. Keys: 1 deleted",
                api.post("keys/undo", "{'action':'twice'}"));

        LinkedImage.BUILT.kvsh().succeed("--endpoints", server.clientUrl(), "alarm", "disarm");

        assertResponse(200, "'changed':1,'skipped':0", api.post("keys/undo", "{'action':'twice'}"));
    }

    @Test
    void theConsoleForgetsOldAndHugeActions() throws IOException {
        start();
        String name = "k".repeat(100_000);
        for (int n = 0; n < 120; n++) {
            server.rpc().put((n < 60 ? "/large/1/" : "/large/2/") + n + name, "");
        }
        for (int n = 0; n < 3; n++) {
            api.change("keys/copy",
                    "{'prefix':'/large/1/','to':'/%d/','action':'%<d'}".formatted(n));
        }
        assertResponse(410, "too old", api.post("keys/undo", "{'action':'0'}"));
        assertResponse(200, "'changed':60", api.post("keys/undo", "{'action':'1'}"));

        for (boolean preview : List.of(true, false)) {
            assertResponse(200, "'tooLargeToUndo':true", api.post("keys/copy",
                    "{'prefix':'/large/','to':'/all/','action':'3','preview':" + preview + "}"));
        }
        assertResponse(410, "too large", api.post("keys/undo", "{'action':'3'}"));
    }

    @Test
    void aReadOnlyConsoleOnlyExports() throws IOException {
        start("--admin-read-only");
        assertOnlyExports("read-only");
    }

    @Test
    void aReaderOnlyExportsPermittedKeys() throws IOException {
        start();
        api.addReader("ann", "/");
        api.enableUsers();
        api.change("login", "{'name':'ann','password':'ann-password'}");
        assertOnlyExports("permission denied");
        assertResponse(403, "permission denied",
                api.post("keys/export-selection", "{'selection':[{'key':'/a/1'},{'key':'z'}]}"));
    }

    private void assertOnlyExports(String reason) {
        for (String more : List.of("", ",'preview':true")) {
            assertResponse(403, reason, api.post("keys/import", upload(RECORD, more)));
            assertResponse(403, reason,
                    api.post("keys/rename", "{'prefix':'/a/','to':'/b/'" + more + "}"));
        }
        assertResponse(200, "'value':'x'",
                api.post("keys/export-selection", "{'selection':[{'key':'/a/1'}]}"));
    }

    @Test
    void aSmallMemberSurvivesLargeEditsAtTheSameTime() throws Exception {
        start("--memory-limit", "256MiB");
        assertAllRespond("YAML",
                () -> api.post("keys/check", "{'key':'a.yaml','value':'" + yaml(190_000) + "'}"));
        // All but one of these are conflicts, whose responses compare the values.
        assertAllRespond("'done'", () -> api.post(
                "keys/save", "{'key':'a','modified':0,'value':'" + yaml(95_000) + "'}"));
        long revision = api.put("a", yaml(95_001));
        assertAllRespond("k95000",
                () -> api.get("keys/compare?key=a&from=" + (revision - 1) + "&to=" + revision));
        assertResponse(200, "Too many lines", api.get("keys/compare?key=a&from=1&to=" + revision));
    }

    @Test
    void aSmallMemberSurvivesValuesOfManyShortParts() throws IOException {
        start("--memory-limit", "256MiB");
        long from = api.put("a", "[" + "1,".repeat(500_000) + "1]");
        assertResponse(200, "'Text'", api.get("keys/value?key=a"));
        long to = api.put("a", "[" + "1,".repeat(500_000) + "2]");
        assertResponse(200, "Too many lines",
                api.get("keys/compare?key=a&from=" + from + "&to=" + to));
        assertResponse(413, "350,000 lines", api.post("keys/merge",
                "{'base':'%s','yours':'a%<s','theirs':'%<sb'}".formatted("1\\n".repeat(440_000))));
        assertResponse(413, "100,000 JSON elements", api.post("keys/export-selection",
                "{'selection':[" + "1,".repeat(2_000_000) + "1]}"));
    }

    @Test
    void largeValuesShortenTheHistoryOfAKey() throws IOException {
        start();
        for (int i = 0; i < 5; i++) {
            server.rpc().put("a", "x".repeat(1 << 20));
        }
        HttpResponse<String> history = api.get("keys/history?key=a");
        assertResponse(200, "'omitted':true", history);
        assertResponse(200, "'changes':[{'revision':7", history);
    }

    private static String yaml(int lineCount) {
        return IntStream.range(0, lineCount).mapToObj(i -> "k" + i + ": 1\\n")
                .collect(Collectors.joining("", "# €\\n", ""));
    }

    private static void assertAllRespond(String text, Callable<HttpResponse<String>> call)
            throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var response : threads.invokeAll(Collections.nCopies(8, call))) {
                // On a slow machine, the last requests may wait too long.
                boolean wasBusy = response.get().statusCode() == 503;
                assertResponse(200, text, wasBusy ? call.call() : response.get());
            }
        }
    }
}
