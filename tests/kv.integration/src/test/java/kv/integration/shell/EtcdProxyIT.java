package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import kv.integration.console.ConsoleClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Uses kvsh and the console through etcd's own gRPC proxy, in front of etcd.
@Tag("long")
@Tag("any-etcd")
@Timeout(180)
class EtcdProxyIT {

    @TempDir
    private Path folder;
    @AutoClose
    private final ReservedPorts ports = new ReservedPorts();
    @AutoClose
    private final EmbeddedKvsh kvsh = new EmbeddedKvsh();
    @AutoClose
    private ProcessMember member;
    @AutoClose
    private RunningProcess proxy;
    private String endpoint;

    @BeforeEach
    void start() throws IOException {
        member = ProcessMember.etcd(folder.resolve("etcd")).start();
        endpoint = ports.reserveUrl().getAuthority();
        startProxy();
    }

    /// Nobody listens at the advertised address, as when an operator has left out that flag.
    /// But the proxies of 3.5 and 3.6 exit after five seconds unless they reach that address.
    private void startProxy() throws IOException {
        String advertised = List.of("3.5", "3.6").contains(member.program().minorVersion())
                ? endpoint : ports.reserveUrl().getAuthority();
        proxy = ExternalCommand.of(member.program().path()).start("grpc-proxy", "start",
                "--data-dir", folder.resolve("proxy"), "--listen-addr", endpoint,
                "--endpoints", member.clientUrl().getAuthority(),
                "--advertise-client-url", advertised);
        proxy.await("the proxy serves", () -> run("get k").exitCode() == 0);
    }

    private CommandResult run(String line) {
        return kvsh.run(List.of(("--endpoints=" + endpoint + " " + line).split(" ")), Map.of(), "");
    }

    private CommandRun begin(CommandUse use) throws IOException {
        var fixture = new CommandFixture(use, member, folder);
        fixture.grantLease();
        List<String> words = new ArrayList<>(
                List.of("--endpoints=" + endpoint, "--command-timeout=1m", "--dial-timeout=1m"));
        // A mirror writes to the member, because it repeats a write whose response is lost.
        words.addAll(fixture.commandLine(member.clientUrl().getAuthority(), "", member.id()));
        return CommandRun.embed(fixture, words);
    }

    /// @param count the expected number of uses, so that a new name cannot leave a use out unseen
    private static List<CommandUse> uses(int count, String names) {
        List<CommandUse> found =
                CommandUse.ALL.stream().filter(use -> use.name().matches(names)).toList();
        assertEquals(count, found.size(), names);
        return found;
    }

    @Test
    void watchesAndLocksContinueAfterARestartOfTheProxy() throws IOException {
        for (CommandUse use : uses(8, "watch|monitor|lock(,.*)?|elect.*")) {
            try (CommandRun run = begin(use)) {
                Await.until(use.name() + " begins", () -> use.startProbe().ask(run));
                proxy.kill();
                startProxy();
                Await.until(use.name(), () -> run.hasEnded() || use.progressProbe().ask(run));
                assertEquals(use.name().startsWith("lock,"), run.hasEnded(), run.output());
                assertEquals(0, run.hasEnded() ? run.exitCode() : 0, run.output());
            }
        }
    }

    @Test
    void aMirrorCopiesEachChangeOnce() throws IOException {
        try (CommandRun run = begin(uses(1, "make-mirror").getFirst())) {
            Await.until("the first copy", () -> run.fixture().has("copy", "first"));
            run.fixture().put("k", "second");
            Await.until("the watch works", () -> run.fixture().has("copy", "second"));
            proxy.kill();
            run.fixture().put("k", "third");
            startProxy();
            Await.until("the watch continues", () -> run.fixture().has("copy", "third"));
            assertContains("\"Version\" : 3", run("get /make-mirror/copy -w fields").out());
        }
    }

    @Test
    void shortCommandsSucceed() throws IOException {
        for (CommandUse use : uses(34, "put|get|del|txn|lease (grant|revoke|list|timetolive|.*once)"
                + "|endpoint .*|alarm list|defrag|snapshot save|ls|tree|find|cp|mv|export|import"
                + "|log.*|status|advice|du.*|bigkeys|top|stat|latency|quota list|locks")) {
            try (CommandRun run = begin(use)) {
                assertEquals(0, run.exitCode(), use.name() + ": " + run.output());
            }
        }
    }

    @Test
    void theHistoryEndsWithoutAProgressNotification() {
        for (String line : List.of("put /a/k old", "put /a/k kept", "put /a/k new", "del /a/k",
                "put /other v", "compaction 3")) {
            run(line).requireSuccess();
        }
        String log = run("log /a/k").requireSuccess();
        List.of("kept", "new", "deleted").forEach(part -> assertContains(part, log));
        assertContains("deleted", run("log /a/").requireSuccess());
        run("log /never").requireSuccess();
        run("revert /a/ @4 --yes").requireSuccess();
        assertEquals("new", member.rpc().get("/a/k"));
    }

    @Test
    void theConsoleWatchesAndShowsTheHistory() throws IOException {
        member.rpc().put("k", "first");
        member.rpc().put("other", "v");
        try (var http = HttpClient.newHttpClient();
                var console = LinkedImage.BUILT.kvd().start("console", "start",
                        "--endpoints", endpoint, "--listen-url", "http://127.0.0.1:0")) {
            var api = new ConsoleClient(http, console.awaitUrl("started the console"), "");
            assertContains("first", api.get("keys/history?key=k").body());
            for (String call : List.of("history/changes?prefix=k", "space?prefix=k", "members",
                    "leases", "advice")) {
                assertEquals(200, api.get(call).statusCode(), call);
            }
            try (Stream<String> lines =
                    api.get("watch?key=k&revision=2", BodyHandlers.ofLines()).body()) {
                member.rpc().put("k", "second");
                assertTrue(lines.anyMatch(line -> line.contains("second")));
            }
            assertContains("There is no such lease", api.post("keys/save",
                    "{'key':'new','value':'','modified':0,'lease':'12'}").body());
        }
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}
