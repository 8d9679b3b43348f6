package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.integration.console.ConsoleClient;
import kv.integration.wire.Replay;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `--root-password-file` at the real ports.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RootPasswordIT {

    private static final String PASSWORD = "tr0ub4dor";
    private static final String PUT = "etcdserverpb.KV/Put";
    private static final String KEY = "{\"key\":\"YQ==\"}";
    private static final String NO_USER = "user name is empty";
    private static final String WARNING = "is off although --root-password-file is set";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    @TempDir
    private Path folder;

    @AfterEach
    void closeClient() {
        http.shutdownNow();
    }

    @Test
    void protectsTheFirstRequestsAndRespectsAuthDisable() throws Exception {
        Path file = Files.writeString(folder.resolve("password"), PASSWORD + "\n");
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("data"))
                .launchedBy(kvd -> kvd.withEnv("ETCD_ROOT_PASSWORD_FILE", file))) {
            member.launch("--enable-v2", "--listen-admin-urls=http://127.0.0.1:0");
            // The client port is bound by then, so the requests wait there.
            member.process().awaitLine("serving peer traffic");
            assertEquals(List.of(NO_USER, NO_USER, NO_USER, 401, true, 401), tryAllAtOnce(member));

            ExternalCommand kvsh = LinkedImage.BUILT.kvsh().with("--endpoints", member.clientUrl());
            kvsh.succeed("--user=root:" + PASSWORD, "auth", "disable");
            member.stop();
            assertFalse(member.log().contains(PASSWORD) || member.log().contains(WARNING));

            Files.delete(file);
            member.start().process().awaitLine(WARNING);
            String status = kvsh.succeed("status");
            assertTrue(status.contains(WARNING), status);
        }
    }

    @Test
    @Tag("long")
    void theLogAndFailedLoginsNameAnEmptyLine() throws Exception {
        Path file = Files.writeString(folder.resolve("password"), PASSWORD + "\n\n");
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("data"))
                .start("--root-password-file=" + file)) {
            member.process().awaitLine("--root-password-file ends with a line break");
            String save = ExternalCommand.of(LinkedImage.BUILT.resolve("bin/kvd"), "snapshot",
                    "save", folder.resolve("copy"), "--endpoints", member.clientUrl(),
                    "--user=root:" + PASSWORD).run().output();
            assertTrue(save.contains("blanks and empty lines"), save);

            String change = LinkedImage.BUILT.kvsh().withEnv("ETCDCTL_PASSWORD", PASSWORD + "\n")
                    .withInput("new \nnew \n").run("--endpoints", member.clientUrl(),
                            "--user=root", "user", "passwd", "root").output();
            assertTrue(change.contains("updated") && change.contains("ends with a blank"), change);

            String join = ProcessMember.kvd(folder.resolve("joiner")).runUntilExit(
                    "--join=" + member.clientUrl(), "--join-user=root", "--name=joiner",
                    "--join-password-file=" + file).output();
            assertTrue(join.contains("password ends with a line break"), join);
        }
    }

    /// Follows the last case of "Reset the root password" in docs/recovery.md.
    @Test
    @Tag("long")
    void aTemporaryCertificateResetsAForgottenPassword() throws Exception {
        Path file = Files.writeString(folder.resolve("password"), PASSWORD + "\n");
        var ca = PemCertificate.authority(folder.resolve("ca.pem"), PemCertificate.Algorithm.EC);
        PemCertificate own = ca.issue("member.pem", "/CN=member", "IP:127.0.0.1");
        PemCertificate root = ca.issue("root.pem", "/CN=root", "IP:127.0.0.1");
        try (var ports = new ReservedPorts();
                ProcessMember member = ProcessMember.kvd(folder.resolve("data"))) {
            member.start("--root-password-file", file).stop();
            String url = "https://" + ports.reserveUrl().getAuthority();
            member.start("--listen-client-urls", member.clientUrl() + "," + url,
                    "--cert-file", own.file(), "--key-file", own.keyFile(),
                    "--trusted-ca-file", ca.file(), "--client-cert-auth");
            LinkedImage.BUILT.kvsh().withInput("new\nnew\n").succeed("--endpoints", url,
                    "--cacert", ca.file(), "--cert", root.file(), "--key", root.keyFile(),
                    "--command-timeout=60s", "user", "passwd", "root");
            member.stop();

            member.start("--root-password-file", file);
            ExternalCommand list = LinkedImage.BUILT.kvsh().with("--endpoints", member.clientUrl(),
                    "--command-timeout=60s", "user", "list");
            assertEquals("root", list.succeed("--user=root:new").strip());
            assertEquals(2, list.run("--user=root:" + PASSWORD).exitCode());
        }
    }

    /// The role `root` exists already, and users have come and gone.
    @Test
    @Tag("long")
    void protectsARestoredClusterWithoutUsers() throws Exception {
        Path file = folder.resolve("password");
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("data")).start()) {
            ExternalCommand kvsh = LinkedImage.BUILT.kvsh()
                    .with("--endpoints", member.clientUrl(), "--command-timeout=60s");
            kvsh.succeed("-c", "put a b; role add root; user add ann:x; user delete ann");
            kvsh.succeed("snapshot", "save", folder.resolve("copy"));
            member.stop();
            member.deleteData();
            member.restoreWith(folder.resolve("copy")).with("--root-password-file=" + file);
            assertTrue(member.runUntilExit().output().contains("needs root's password"));

            Files.writeString(file, PASSWORD);
            member.start();
            assertTrue(kvsh.run("get", "a").output().contains(NO_USER));
            kvsh.succeed("--user=root:" + PASSWORD, "auth", "disable");
            member.stop();
            member.start();
            assertEquals("a\nb\n", kvsh.succeed("get", "a"));
        }
    }

    @Test
    void anEmptyFileFoundsNothing() throws Exception {
        Path data = folder.resolve("data");
        String output = ProcessMember.kvd(data).runUntilExit(
                "--root-password-file=" + Files.createFile(folder.resolve("empty"))).output();
        assertTrue(output.contains("--root-password-file is empty"), output);
        assertFalse(Files.exists(data.resolve("member")));
    }

    private List<Object> tryAllAtOnce(ProcessMember member) throws InterruptedException {
        URI url = member.clientUrl();
        var web = new HttpEntrances(http, url);
        try (var grpc = new Replay(url); var threads = Executors.newCachedThreadPool()) {
            return threads.invokeAll(List.<Callable<Object>>of(
                    () -> AccessTable.call(grpc, PUT, KEY, ""),
                    () -> web.callOverJson(PUT, KEY, ""),
                    () -> web.callOverWebSocket(PUT, KEY, ""),
                    () -> get(url.resolve("/v2/keys/")).statusCode(),
                    () -> get(url.resolve("/kvd/clients")).body().contains(NO_USER),
                    () -> new ConsoleClient(http, member.consoleUrl(), "")
                            .get("keys/value?key=a").statusCode()))
                    .stream().map(call -> call.state() == Future.State.SUCCESS
                            ? call.resultNow() : call.exceptionNow()).toList();
        }
    }

    private HttpResponse<String> get(URI url) throws Exception {
        return http.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString());
    }
}
