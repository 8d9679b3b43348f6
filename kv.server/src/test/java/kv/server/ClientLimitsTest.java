package kv.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Limits for users and addresses, at a running member.
class ClientLimitsTest {

    private static final String JSON = "Content-Type: application/json";
    private static final String ROOT = "Authorization: Basic cm9vdDpwdw==";
    private static final String BLOCK_HOST = "{'address':'127.0.0.1','requests_per_second':0}";
    private static final String KEY = "{'key':'YQ=='}";
    private static final String OK = "200 OK";

    @TempDir
    private Path directory;

    private static void expect(String part, String response) {
        assertTrue(response.contains(part), response);
    }

    private static void repeatUntilLimited(
            TestServer server, String path, String body, String... headers) throws IOException {
        for (int i = 0; !server.ask(path, body, headers).contains("is limited"); i++) {
            assertTrue(i < 200, path + " is never refused");
        }
    }

    private static String logIn(TestServer server, String user) throws IOException {
        String response =
                server.ask("/v3/auth/authenticate", "{'name':'" + user + "','password':'pw'}");
        expect(OK, response);
        return "Authorization: " + response.replaceFirst("(?s).*'token':'([^']*)'.*", "$1");
    }

    @Test
    void aLimitRefusesAllButWhatKeepsLeasesAndMembersAliveAndOutlivesARestart() throws IOException {
        try (TestServer server = TestServer.start(directory)) {
            expect(OK, server.ask("/v3/lease/grant", "{'ID':1,'TTL':600}"));
            expect(OK, server.ask("/kvd/set-limit", BLOCK_HOST, JSON));

            expect("'code':8", server.ask("/v3/kv/put", KEY));
            expect("'TTL':'600'", server.ask("/v3/lease/keepalive", "{'ID':1}"));
            expect(OK, server.ask("/v3/maintenance/status", "{}"));
            expect(OK, server.ask("/v3/cluster/member/list", "{}"));
            expect(OK, server.ask("/v3/maintenance/alarm", "{}"));
            expect(OK, server.ask("/v3/kv/range", "{'key':'aGVhbHRo'}"));
            expect("'health':'true'", server.ask("/health", ""));
            expect("'refused':1}", server.ask("/kvd/limits", ""));
        }
        Path saved = directory.resolve("member/limits.json");
        Files.writeString(saved, Files.readString(saved), StandardCharsets.UTF_16);
        try (TestServer server = TestServer.start(directory)) {
            expect("address 127.0.0.1 is limited", server.ask("/v3/kv/range", KEY));
            expect("'limits':[]", server.ask("/kvd/lift-limit", BLOCK_HOST, JSON));
            expect(OK, server.ask("/v3/kv/range", KEY));
            assertFalse(Files.exists(directory.resolve("member/limits.json")));

            Files.createDirectories(directory.resolve("member/limits.json.tmp/in-the-way"));
            expect("'unsaved'", server.ask("/kvd/set-limit", BLOCK_HOST, JSON));
            expect("'code':8", server.ask("/v3/kv/put", KEY));
        }
        Files.writeString(directory.resolve("member/limits.json"), "[{\"addr");
        try (TestServer server = TestServer.start(directory)) {
            expect(OK, server.ask("/v3/kv/range", KEY));
        }
    }

    @Test
    void onlyRootChangesLimitsAndNoneKeepsItOut() throws IOException {
        try (TestServer server = TestServer.start(directory, "--bcrypt-cost=4")) {
            server.ask("/v3/auth/user/add", "{'name':'root','password':'pw'}");
            server.ask("/v3/auth/user/add", "{'name':'app','password':'pw'}");
            server.ask("/v3/auth/user/grant", "{'user':'root','role':'root'}");
            server.ask("/v3/auth/user/add", "{'name':'operator','password':'pw'}");
            server.ask("/v3/auth/user/grant", "{'user':'operator','role':'root'}");
            expect(OK, server.ask("/v3/auth/enable", "{}"));
            String app = logIn(server, "app");
            String oneByte = "{'user':'app','bytes_per_second':1}";

            expect(" 403 ", server.ask("/kvd/set-limit", oneByte, JSON, app));
            expect(OK, server.ask("/kvd/set-limit", oneByte, JSON, ROOT));
            expect(OK, server.ask("/v3/lease/grant", "{'TTL':600}", app));
            expect("user app is limited", server.ask("/v3/lease/grant", "{'TTL':600}", app));
            expect(OK, server.ask("/v3/kv/range", KEY, logIn(server, "root")));
            expect(" 403 ", server.ask("/kvd/lift-all-limits", "{}", JSON, app));

            server.ask("/kvd/set-limit", "{'user':'root','requests_per_second':0}", JSON, ROOT);
            server.ask("/kvd/set-limit", BLOCK_HOST, JSON, ROOT);
            String root = logIn(server, "root");
            expect("user root is limited", server.ask("/v3/kv/range", KEY, root));
            repeatUntilLimited(server, "/v3/auth/authenticate", "{'name':'nobody'}");
            expect("is limited", server.ask("/kvd/members", "", logIn(server, "app")));
            repeatUntilLimited(server, "/v3/auth/authenticate", "{'name':'app'}");
            String operator = logIn(server, "operator");
            repeatUntilLimited(server, "/v3/maintenance/alarm", "{}", operator);
            repeatUntilLimited(server, "/v3/auth/authenticate", "{'name':'root','password':'x'}");
            expect(OK, server.ask("/kvd/limits", "", ROOT));
            repeatUntilLimited(server, "/kvd/limits", "", "Authorization: Basic cm9vdDp4");
            expect("'limits':[]", server.ask("/kvd/lift-all-limits", "{}", JSON, operator));
            expect(OK, server.ask("/v3/kv/range", KEY, root));
        }
    }
}
