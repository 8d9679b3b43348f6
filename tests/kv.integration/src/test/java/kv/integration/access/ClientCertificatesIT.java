package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Watches, joins and snapshots at a member that demands certificates and has a revocation list.
@Tag("long")
class ClientCertificatesIT {

    @TempDir
    private Path folder;
    private PemCertificate own;
    private ProcessMember member;

    @BeforeEach
    void writeCertificates() throws IOException {
        var ca = PemCertificate.authority(folder.resolve("ca.pem"), PemCertificate.Algorithm.EC);
        own = ca.issue("good.pem", "/CN=good", "IP:127.0.0.1");
        ca.issue("leaked.pem", "/CN=leaked", "IP:127.0.0.1");
        PemCertificate.selfSigned(folder.resolve("foreign.pem"), "/CN=foreign");
        ExternalCommand.script("""
                printf '%s\\n' '[ca]' default_ca=ca database=index default_md=sha256 policy=any \\
                    certificate=ca.pem private_key=ca.key serial=number \\
                    '[any]' commonName=supplied >ca.cnf
                touch index; echo 01 >number
                cp good.key expired.key
                openssl req -new -key expired.key -subj /CN=expired -out request
                openssl ca -config ca.cnf -batch -notext -outdir . -in request \\
                    -startdate 20200101000000Z -enddate 20200102000000Z -out expired.pem
                openssl ca -config ca.cnf -gencrl -crlsec 1 -out crl
                openssl ca -config ca.cnf -revoke leaked.pem
                openssl ca -config ca.cnf -gencrl -crlsec 1 -out next-crl
                """).inDirectory(folder).succeed();
        member = ProcessMember.kvd(folder.resolve("member")).withTls(own).with(
                "--trusted-ca-file", ca.file(), "--client-crl-file", folder.resolve("crl"));
    }

    @AfterEach
    void stop() {
        member.close();
    }

    private void revoke() throws IOException {
        Files.move(folder.resolve("next-crl"), folder.resolve("crl"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private List<String> tlsFlags(String prefix, String name) {
        return List.of(prefix + "cacert", folder + "/ca.pem",
                prefix + "cert", folder + "/" + name + ".pem",
                prefix + "key", folder + "/" + name + ".key");
    }

    private RunningProcess watch(String user) throws IOException {
        return ServerProgram.etcdctl(member.clientUrl()).start(tlsFlags("--", user), "watch", "a");
    }

    private void awaitWatchers(int count) throws IOException {
        member.process().await(count + " watchers", () -> ExternalCommand
                .of("curl", "-s", "--noproxy", "*")
                .succeed(tlsFlags("--", "good"), member.clientUrl() + "/metrics").lines()
                .anyMatch(("etcd_debugging_mvcc_watcher_total " + count)::equals));
    }

    @Test
    void aRevocationEndsTheWatchesOfThatCertificate() throws IOException {
        member.start();
        try (var good = watch("good"); var leaked = watch("leaked");
                var json = ExternalCommand.of("curl", "-sN", "--noproxy", "*", "--http1.1").start(
                        tlsFlags("--", "leaked"), member.clientUrl() + "/v3/watch",
                        "-d", "{\"create_request\":{\"key\":\"YQ==\"}}")) {
            awaitWatchers(3);
            revoke();
            awaitWatchers(1);
            json.awaitExit();
            ServerProgram.etcdctl(member.clientUrl())
                    .succeed(tlsFlags("--", "good"), "put", "a", "secret");
            good.awaitLine("secret");
            assertFalse(leaked.log().contains("secret"));
        }
    }

    private ExternalCommand curl(String user, Object url) {
        return ExternalCommand.of("curl", "-sfN", "--noproxy", "*", "-m", "60")
                .with(tlsFlags("--", user), url);
    }

    @Test
    void everyPortRefusesARevokedCertificateAfterAnOlderListIsBack() throws IOException {
        Files.copy(folder.resolve("crl"), folder.resolve("older"));
        revoke();
        member.with("--peer-trusted-ca-file", folder.resolve("ca.pem"), "--peer-crl-file",
                folder.resolve("crl"), "--listen-admin-urls=https://127.0.0.1:0",
                "--admin-trusted-ca-file", folder.resolve("ca.pem")).start();
        assertLeakedIsAdmitted(false);
        Files.move(folder.resolve("older"), folder.resolve("crl"), StandardCopyOption.ATOMIC_MOVE);
        member.process().awaitLine("revocations have disappeared");
        assertLeakedIsAdmitted(false);
        member.stop();
        member.start();
        assertLeakedIsAdmitted(false);

        curl("good", member.clientUrl() + "/kvd/accept-lost-revocations")
                .succeed("-H", "Content-Type: application/json", "-d", "{}");
        assertLeakedIsAdmitted(true);
    }

    private void assertLeakedIsAdmitted(boolean expected) throws IOException {
        for (Object url : List.of(member.clientUrl() + "/version", member.peerUrl() + "/version",
                member.consoleUrl())) {
            curl("good", url).succeed();
            assertEquals(expected, curl("leaked", url).run().exitCode() == 0, url.toString());
        }
    }

    /// The console presents the user's certificate, because the test's client trusts no other.
    @ParameterizedTest
    @ValueSource(strings = {"good", "leaked"})
    void aRevocationEndsOnlyItsOwnConnectionsToTheConsole(String name) throws Exception {
        var user = new PemCertificate(folder.resolve(name + ".pem"), PemCertificate.Algorithm.EC);
        member.start("--listen-admin-urls=https://127.0.0.1:0", "--admin-cert-file", user.file(),
                "--admin-key-file", user.keyFile(),
                "--admin-trusted-ca-file", folder.resolve("ca.pem"));
        URI url = member.consoleUrl();
        try (Socket socket =
                user.sslContext().getSocketFactory().createSocket(url.getHost(), url.getPort())) {
            assertTrue(isAnswered(socket));
            revoke();
            Await.until("the list is in use", () -> curl("leaked", url).run().exitCode() != 0);
            assertEquals(name.equals("good"), isAnswered(socket));
        }
    }

    private static boolean isAnswered(Socket socket) {
        try {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(("HEAD / HTTP/1.1\r\nHost: 127.0.0.1:" + socket.getPort()
                    + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(),
                    StandardCharsets.US_ASCII)).lines().anyMatch(String::isEmpty);
        } catch (IOException | UncheckedIOException closed) {
            return false;
        }
    }

    @Test
    void aGeneratedCertificateDoesNotEndTheDemand() throws IOException {
        member.start("--cert-file=", "--key-file=", "--auto-tls", "--client-cert-auth");
        String url = member.clientUrl() + "/version";
        curl("good", url).succeed("-k");
        assertNotEquals(0, curl("foreign", url).run("-k").exitCode());
        assertNotEquals(0, ExternalCommand.of("curl", "-sk", "--noproxy", "*").run(url).exitCode());
    }

    @Test
    void aUselessJoinCertificateStopsOnlyAMemberWithoutData() throws IOException {
        revoke();
        member.start();
        try (var other = ProcessMember.kvd(folder.resolve("other"))) {
            other.start().stop();
            other.with("--join", member.clientUrl(), "--join-replace");
            for (String name : List.of("expired", "leaked", "foreign", "deleted")) {
                other.start(tlsFlags("--join-", name));
                other.process().awaitLine("none while this member has its data");
                other.awaitLeader();
                other.stop();
            }
            other.deleteData();
            for (List<String> flags : List.of(tlsFlags("--join-", "deleted"),
                    List.of("--join-cacert", folder + "/ca.pem"))) {
                other.launch(flags).process().awaitLine("--replaces NAME");
                other.kill();
            }
            String retry = other.launch(tlsFlags("--join-", "expired")).process()
                    .awaitLine("the certificate in --join-cert");
            assertTrue(retry.contains("--replaces NAME"), retry);
        }
    }

    @Test
    void underRunASnapshotComesFromAHealthyMember() throws IOException {
        member.start();
        try (var down = ProcessMember.kvd(folder.resolve("down")).withTls(own)) {
            Map<String, String> run = Map.of("KVD_RUN", "1", "ETCDCTL_CACERT", folder + "/ca.pem",
                    "ETCDCTL_CERT", folder + "/good.pem", "ETCDCTL_KEY", folder + "/good.key",
                    "ETCDCTL_ENDPOINTS", down.clientUrl() + "," + member.clientUrl());
            for (var tool : List.of(LinkedImage.BUILT.kvd(), LinkedImage.BUILT.kvsh())) {
                var save = tool.withEnv(run).with("snapshot", "save", folder.resolve("saved"));
                CommandResult saved = save.run();
                saved.requireSuccess();
                assertTrue(saved.err().contains("member at " + member.clientUrl()), saved.err());
                String error =
                        save.run("--endpoints", down.clientUrl() + "," + down.peerUrl()).err();
                assertTrue(error.contains("no healthy member"), error);
            }
            String error = LinkedImage.BUILT.kvsh().withEnv(run)
                    .run("-c", "connect http://" + down.clientUrl().getAuthority()).err();
            assertTrue(error.contains("run reaches only"), error);
        }
    }
}
