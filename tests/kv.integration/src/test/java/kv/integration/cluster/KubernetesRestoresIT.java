package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.ServerProgram;
import kv.integration.program.KubeApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Takes three members that serve kube-apiserver through the restores of published runbooks for
/// etcd, and through the loss of their founder's disk.
@Tag("long")
@Tag("kubernetes")
class KubernetesRestoresIT {

    @TempDir
    Path folder;
    private final ReservedPorts ports = new ReservedPorts();
    private ProcessCluster cluster;
    private KubeApiServer api;
    private ExternalCommand kubectl;

    private interface MemberStep {
        void run(ProcessMember member) throws IOException;
    }

    @AfterEach
    void close() {
        Optional.ofNullable(api).ifPresent(KubeApiServer::close);
        Optional.ofNullable(cluster).ifPresent(ProcessCluster::close);
        ports.close();
    }

    @Test
    void eachRestoreBringsTheSavedObjectsBack() throws IOException {
        ExternalCommand etcdutl = ExternalCommand.of(ServerProgram.givenEtcd()
                .orElseGet(() -> Assumptions.abort("needs -Dkvd.etcd, with etcdutl beside it"))
                .path().resolveSibling("etcdutl"));
        cluster = ProcessCluster.ofThree(folder).start();
        startApiServer();
        createAndExpect("a");
        LinkedImage.BUILT.kvsh().succeed("--endpoints", cluster.member(1).clientUrl(),
                "snapshot", "save", folder.resolve("saved.db"));
        createAndExpect("a", "b");

        restartAfter(this::swapWithoutStopping);
        createAndExpect("a", "c");

        restartAfter(member -> {
            stopAndDelete(member);
            Files.move(beside(member, "former"), data(member));
        });
        createAndExpect("a", "b", "d");

        restartAfter(member -> {
            stopAndDelete(member);
            restore(etcdutl, member, member.directory());
        });
        createAndExpect("a", "e");

        // That start was a takeover, so the members now have `etcd-original`.
        restartAfter(member -> {
            stopAndDelete(member);
            Files.move(restore(etcdutl, member, beside(member, "etcdutl")), data(member));
        });
        createAndExpect("a", "f");
        assertTrue(Files.exists(cluster.member(1).directory().resolve("etcd-original.1/member")));
    }

    private void swapWithoutStopping(ProcessMember member) throws IOException {
        Path restored = restore(LinkedImage.BUILT.kvd(), member, beside(member, "restored"));
        Files.move(data(member), beside(member, "former"));
        Files.move(restored, data(member));
        assertEquals(72, member.process().awaitExit());
        assertTrue(member.log().contains("is now at " + beside(member, "former")), member::log);
        assertFalse(member.log().contains("/proc/self"), member::log);
    }

    @Test
    void aFounderWithoutItsDiskEndsAndJoinsAnew() throws IOException {
        cluster = new ProcessCluster(folder);
        ProcessMember founder = cluster.add(ServerProgram.KVD).start();
        String foundingFlag = "--initial-cluster=" + cluster.initialCluster();
        join(cluster.add(ServerProgram.KVD), founder);
        join(cluster.add(ServerProgram.KVD), founder);
        startApiServer();
        createAndExpect("a");

        founder.kill();
        founder.deleteData();
        cluster.leader();
        for (int start = 0; start < 2; start++) {
            founder.launch(foundingFlag).process().awaitExit();
            assertTrue(founder.log().contains("two clusters have the same id"), founder::log);
        }

        founder.deleteData();
        join(founder.with("--join-replace"), cluster.member(2));
        api.awaitReady();
        createAndExpect("a", "b");
    }

    private static void join(ProcessMember member, ProcessMember known) throws IOException {
        // A joining member turns clients away until this record, which follows that of readiness.
        member.start("--join", known.clientUrl()).process().awaitLine("serving client traffic");
        Await.until(member.name() + " votes", () -> !member.status().getIsLearner());
    }

    /// Restarts the API server too, whose caches are ahead of a restored store.
    private void restartAfter(MemberStep step) throws IOException {
        for (ProcessMember member : cluster.members()) {
            step.run(member);
        }
        api.close();
        cluster.start();
        startApiServer();
    }

    private void startApiServer() throws IOException {
        URI url = URI.create("https://" + ports.reserveUrl().getAuthority());
        api = new KubeApiServer(folder.resolve("api" + url.getPort()), url,
                "https://issuer.invalid", cluster.member(1).clientUrl(),
                "--etcd-servers=" + cluster.member(2).clientUrl(),
                "--etcd-servers=" + cluster.member(3).clientUrl());
        api.awaitReady();
        kubectl = api.kubectl().with("--namespace=kube-public");
    }

    /// Creates the last of these objects, and expects exactly these on all members.
    private void createAndExpect(String... names) throws IOException {
        kubectl.succeed("create", "configmap", names[names.length - 1]);
        assertEquals(String.join(" ", names),
                kubectl.succeed("get", "configmaps", "-o=jsonpath={.items[*].metadata.name}"));
        cluster.requireEqualData("with " + List.of(names));
    }

    /// @return the restored directory `member`
    private Path restore(ExternalCommand tool, ProcessMember member, Path target)
            throws IOException {
        tool.succeed("snapshot", "restore", folder.resolve("saved.db"), "--data-dir", target,
                "--name", member.name(), "--initial-cluster", cluster.initialCluster(),
                "--initial-advertise-peer-urls", member.peerUrl());
        return target.resolve("member");
    }

    private static void stopAndDelete(ProcessMember member) throws IOException {
        member.stop();
        ExternalCommand.of("rm", "-r", data(member)).succeed();
    }

    private static Path data(ProcessMember member) {
        return member.directory().resolve("member");
    }

    private Path beside(ProcessMember member, String suffix) {
        return folder.resolve(member.name() + "." + suffix);
    }
}
