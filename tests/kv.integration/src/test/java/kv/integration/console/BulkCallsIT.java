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
    void aRefusedImportOrDeletionChangesNothing() throws IOException {
        start();
        String deletion = "{'selection':[{'key':'/a/1'},{'key':'/c/','folder':true}],'revision':2}";
        String token = api.token("keys/delete-selection", deletion);
        long revision = api.put("/c/new", "");
        assertResponse(409, "in the meantime",
                api.post("keys/delete-selection", deletion, "Confirmation", token));
        assertResponse(400, "cannot be imported",
                api.post("keys/import", upload(RECORD.repeat(200) + "{", "")));
        assertResponse(413, "2 MiB",
                api.post("keys/import", upload(RECORD + " ".repeat(2 << 20), "")));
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
        assertResponse(200, "'from':3,'to':4,'othersWrote':false",
                api.post("keys/rename", "{'prefix64':'/w==','to64':'/g=='}"));
        assertResponse(200, """
                {'key':'/a/1','value':'x'}
                {'lease':'7b','ttl':600}
                {'key_base64':'/gE=','lease':'7b','value':'x'}
                {'end':true}""", api.post("keys/export-selection",
                "{'selection':[{'key64':'/gE='},{'key64':'/g==','folder':true},{'key':'/a/1'}]}"));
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
}
