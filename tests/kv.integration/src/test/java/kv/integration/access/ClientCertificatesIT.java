package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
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
