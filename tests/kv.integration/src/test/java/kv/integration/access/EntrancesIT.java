package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.spi.http.HttpHandlerProvider;
import kv.harness.LinkedImage;
import kv.harness.PluginJar;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.integration.console.ConsoleClient;
import kv.integration.wire.Replay;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the permission matrix through every entrance (protocol, plugin or proxy) of one member.
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 170, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EntrancesIT {

    /// The table's column for each user who can log in with a password; the empty name is
    /// anonymous.
    private static final Map<String, Integer> COLUMN_BY_USER = Map.of("alice", 7, "", 8, "root", 9);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private ProcessMember server;
    private RunningProcess proxy;
    private Replay grpc;
    private List<String[]> rows;
    private List<String> tokens;

    private interface MethodCaller {
        String call(String method, String request, String token) throws Exception;
    }

    private record Entrance(String name, Predicate<String> hasMethod, MethodCaller methodCaller) {
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Path key = Files.writeString(folder.resolve("key"), AccessTable.JWT_SECRET);
        server = ProcessMember.kvd(folder.resolve("data"));
        // The plugin finds the services' methods in kvd's own table.
        server.launchedBy(kvd ->
                kvd.withJvmOptions("--add-exports=kv.api/kv.api.method=ALL-UNNAMED"));
        server.start("--storage-engine=heap",
                "--enable-v2", "--listen-admin-urls=http://127.0.0.1:0", "--bcrypt-cost=4",
                "--plugin-dir=" + PluginJar.createIn(folder.resolve("plugins"),
                        HttpHandlerProvider.class, ServiceCallPlugin.class),
                "--auth-token=jwt,sign-method=HS256,priv-key=" + key);
        proxy = LinkedImage.BUILT.kvd().start("grpc-proxy", "start",
                "--listen-addr=127.0.0.1:0", "--endpoints=" + server.clientUrl(),
                "--advertise-client-url=");
        grpc = new Replay(server.clientUrl());
        tokens = AccessTable.tokens(AccessTable.setUpAuth(grpc));
        rows = AccessTable.lines().stream().skip(1).map(line -> line.split("\t")).toList();
    }

    @AfterAll
    void stop() {
        http.shutdownNow();
        grpc.close();
        proxy.close();
        server.close();
    }

    @Test
    void everyMethodHasARow() {
        assertEquals(Methods.ALL.stream().map(Method::fullName).collect(Collectors.toSet()),
                rows.stream().map(row -> row[0]).collect(Collectors.toSet()));
    }

    @Test
    @Order(1)
    void aRefusedLockOrElectionLeavesNoLease() throws Exception {
        for (String method : List.of("v3lockpb.Lock/Lock", "v3electionpb.Election/Campaign")) {
            assertEquals("user name is empty",
                    AccessTable.call(grpc, method, "{\"name\":\"YQ==\"}", ""));
        }
        JsonObject step = AccessTable.replayStep("etcdserverpb.Lease/LeaseLeases", "{}");
        step.add("md", new JsonObject());
        step.getAsJsonObject("md").addProperty("token", tokens.getLast());
        assertEquals("[{\"ID\":\"7\"}]",
                grpc.run(step).getAsJsonObject("resp").get("leases").toString());
    }

    /// Runs last, because root turns authentication off in the last row.
    @Test
    @Order(Integer.MAX_VALUE)
    void everyEntranceOfTheV3ApiRespondsAsEtcd() throws Exception {
        var web = new HttpEntrances(http, server.clientUrl());
        List<String> wrong = new ArrayList<>();
        try (Replay proxied = new Replay(proxy.awaitUrl("started gRPC proxy"))) {
            List<Entrance> entrances = List.of(
                    new Entrance("gRPC", _ -> true, over(grpc)),
                    new Entrance("JSON", HttpEntrances::hasGatewayPath, web::callOverJson),
                    new Entrance("WebSocket", HttpEntrances::hasGatewayPath,
                            web::callOverWebSocket),
                    new Entrance("plugin", _ -> true, web::callThroughPlugin),
                    new Entrance("proxy", name -> !name.startsWith("grpc."), over(proxied)));
            for (String[] row : rows) {
                for (int caller = 0; caller < tokens.size(); caller++) {
                    wrong.addAll(differences(entrances, row, caller));
                }
            }
        }
        assertEquals("", String.join("\n", wrong));
    }

    private static MethodCaller over(Replay client) {
        return (method, request, token) -> AccessTable.call(client, method, request, token);
    }

    private List<String> differences(List<Entrance> entrances, String[] row, int caller)
            throws Exception {
        List<String> wrong = new ArrayList<>();
        String expected = row[AccessTable.FIRST_TOKEN_COLUMN + caller];
        for (Entrance entrance : entrances) {
            String got = entrance.hasMethod().test(row[0])
                    ? entrance.methodCaller().call(row[0], row[1], tokens.get(caller)) : expected;
            if (!got.equals(expected)) {
                wrong.add("%s, %s %s, caller %d: %s instead of %s".formatted(
                        entrance.name(), row[0], row[1], caller, got, expected));
            }
        }
        return wrong;
    }

    /// The HTTP status that the permission table expects: 401, 403, or 200 for an admitted caller.
    ///
    /// @param call the last part of a method's name, followed by the start of its request if the
    ///     method has several rows
    private int verdict(String call, String user) {
        String outcome = rows.stream().filter(row -> (row[0] + " " + row[1]).contains("/" + call))
                .findFirst().orElseThrow()[COLUMN_BY_USER.get(user)];
        return outcome.endsWith("user name is empty") ? 401
                : outcome.endsWith("permission denied") ? 403 : 200;
    }

    private static int verdict(int status) {
        return status == 401 || status == 403 ? status : 200;
    }

    /// The v2 API admits the same users as the v3 call `Hash`, which only root may make.
    @ParameterizedTest
    @CsvSource({"PUT, keys/a?value=1", "GET, keys/a", "POST, keys/b?value=1", "DELETE, keys/a",
        "GET, members", "GET, machines", "GET, stats/self", "GET, stats/store"})
    void theV2ApiIsForRoot(String method, String path) throws Exception {
        for (String user : COLUMN_BY_USER.keySet()) {
            var request = HttpRequest.newBuilder(server.clientUrl().resolve("/v2/" + path))
                    .method(method, BodyPublishers.noBody());
            if (!user.isEmpty()) {
                request.header("Authorization", "Basic " + Base64.getEncoder()
                        .encodeToString((user + ":x").getBytes(StandardCharsets.UTF_8)));
            }
            int status = http.send(request.build(), BodyHandlers.discarding()).statusCode();
            assertEquals(verdict("Hash ", user) == 200 ? 200 : 401, status == 201 ? 200 : status,
                    user);
        }
    }

    private ConsoleClient console(String user) throws IOException {
        var client = new ConsoleClient(http, server.consoleUrl(), "");
        if (!user.isEmpty()) {
            client.change("login", "{'name':'" + user + "','password':'x'}");
        }
        return client;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Range {"key":"Yg=="} | keys/value?key=b     |
            RangeStream          | keys/value?key=a     |
            Put {"key":"Yg=="}   | keys/save            | {'key':'b','value':'','modified':1}
            Put {"key":"ZA=="}   | keys/save            | {'key':'d','value':'','modified':1}
            Txn                  | transactions/try     | {'then':[{'do':'get','key':'a'}]}
            Watch {"create_request":{"key":"Yg=="}} | keys/history?key=b |
            Watch {"create_request":{"key":"YQ=="}} | keys/history?key=a |
            LeaseLeases          | leases               |
            LeaseTimeToLive      | leases/keys?id=7     |
            MemberList           | members              |
            Status               | status               |
            Status               | status/hour          |
            Snapshot             | maintenance/snapshot |
            UserList             | access               |
            UserList             | audit                |
            UserList             | plugins              |
            UserAdd              | access/users/add     | {'user':'alice','password':'x'}
            UserChangePassword   | access/users/password | {'user':'nobody','password':'x'}
            UserGrantRole        | access/users/grant   | {'user':'nobody','role':'root'}
            UserRevokeRole       | access/users/revoke  | {'user':'alice','role':'root'}
            RoleAdd              | access/roles/add     | {'role':'reader'}
            RoleGrantPermission  | access/roles/grant   | {'role':'none','type':'read','key':'a'}
            """)
    void theConsoleHasTheRightsOfItsUser(String call, String path, String body) throws Exception {
        for (String user : COLUMN_BY_USER.keySet()) {
            ConsoleClient client = console(user);
            var response = body == null ? client.get(path) : client.post(path, body);
            assertEquals(verdict(call, user), verdict(response.statusCode()), user);
        }
    }

    /// Runs second, because it raises the auth revision.
    @Test
    @Order(2)
    void aWatchOfTheConsoleEndsWithThePassword() throws Exception {
        ConsoleClient root = console("root");
        try (Stream<String> events = root.get("watch?key=b", BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = events.iterator();
            root.change("access/users/password", "{'user':'root','password':'x'}");
            tokens = AccessTable.tokens(AccessTable.authRevision(grpc));
            String line = "";
            while (!line.contains("error")) {
                AccessTable.call(grpc, "etcdserverpb.KV/Put", "{\"key\":\"Yg==\"}",
                        tokens.getLast());
                line = lines.next();
            }
            assertTrue(line.contains("Log in again."), line);
        }
        assertEquals(401, root.get("status/hour").statusCode());
    }
}
