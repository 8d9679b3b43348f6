package kv.integration.deploy;

import static kv.integration.deploy.ChartCluster.INSTALL;
import static kv.integration.deploy.ChartCluster.UPGRADE;
import static kv.integration.deploy.ChartCluster.firstGroup;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.api.pb.etcdserverpb.Member;
import kv.harness.Await;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Tests changes and failures of the chart's cluster under Kubernetes' controllers, with writes,
/// TLS and users.
@Tag("long")
@Tag("helm")
@Tag("kubernetes")
class ChartLifeIT {

    private static final String QUORUM = "Recover from a lost quorum";
    private static final String PEER_TLS = "Add peer TLS";
    private static final String VOLUMES = "Grow the volumes";

    private ChartCluster cluster;

    @BeforeAll
    static void requirePrograms() {
        ChartCluster.requirePrograms();
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void changesItsMembers(@TempDir Path directory) throws Exception {
        try (var started = new ChartCluster(directory)) {
            install(started);
            cluster.runUnderWrites("a lost volume",
                    "kubectl delete pvc/data-kvd-1 pod/kvd-1", 3, 0);
            cluster.runUnderWrites("3 to 5", UPGRADE + "members=5", 5, 0);
            cluster.runUnderWrites("5 to 3", UPGRADE + "members=3", 3, 0);
            cluster.runUnderWrites("a rollback to 5", "helm rollback kvd 2", 5, 0);
            shrinkWhileVotersAreDown();
            cluster.runUnderWrites("a replica", UPGRADE + "replicas=1", 3, 1);
            cluster.runUnderWrites("no replica", UPGRADE + "replicas=0", 3, 0);
            cluster.requireAllWrites();
        }
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void keepsAndRecoversItsQuorum(@TempDir Path directory) throws Exception {
        try (var started = new ChartCluster(directory)) {
            install(started);
            rollBackMistypedFlag();
            upgradeWhileVoterIsDown();
            cluster.requireAllWrites();
            recoverFromOneVolume(directory);
        }
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void neverCutsItsMembersOff(@TempDir Path directory) throws Exception {
        try (var started = new ChartCluster(directory);
                var page = new PageCommands("docs/kubernetes.md", directory)) {
            cluster = started;
            cluster.succeed(INSTALL + "tls.peerSecret=,'extraArgs={" + firstGroup(
                    "(--listen-admin.*?)]",
                    Files.readString(ContainerSpec.JLINK.resolveSibling("docs/kubernetes.md")))
                    + "}'");
            cluster.awaitMembers(3, 0);
            cluster.awaitLine(0, "http://127.0.0.1:2390: admin");
            cluster.writer().start();
            refuseOtherPeerUrlsAndNames();
            mendAnUpgradeWithoutHooks();
            addPeerTls(page.replace("$NAMESPACE", "default"));
            ScheduledPod running = cluster.pod(2);
            page.take(VOLUMES); // the claims are bound to no volume that could grow
            cluster.runUnderWrites("larger claims",
                    page.take(VOLUMES) + "\n" + page.take(VOLUMES), 3, 0);
            assertFalse(running.isDeleted());
            cluster.requireAllWrites();
        }
    }

    private void refuseOtherPeerUrlsAndNames() throws IOException {
        ScheduledPod last = cluster.pod(2);
        for (String values : List.of("tls.peerSecret=peer", "clusterDomain=other.local",
                "'extraArgs={--listen-peer-urls,http://0.0.0.0:2390}'",
                "'extraArgs={--listen-peer-urls=http://127.0.0.1:2380}'")) {
            cluster.requireRefusalByJob(UPGRADE + values, "refused: the peers use http://kvd-");
        }
        cluster.requireRefusal(UPGRADE + "nameOverride=new --no-hooks", "set fullnameOverride=kvd");
        assertFalse(last.isDeleted());
    }

    /// The upgraded pod still sees a quorum although no peer can connect to it. The pod must
    /// nevertheless stop the rollout.
    private void mendAnUpgradeWithoutHooks() throws IOException {
        ScheduledPod next = cluster.pod(1);
        cluster.succeed(UPGRADE + "tls.peerSecret=peer --no-hooks");
        cluster.awaitLine(2, "[+]linearizable_read ok\\n[+]non_learner ok\\n[-]peer_port failed");
        cluster.runUnderWrites("the rollback", "helm rollback kvd 1", 3, 0);
        assertFalse(next.isDeleted());
    }

    private void addPeerTls(PageCommands page) throws IOException {
        cluster.runUnderWrites("both schemes", page.take(PEER_TLS), 3, 0);
        String updates = page.take(PEER_TLS).replace("kubectl exec kvd-0 --", "echo");
        String last = page.take(PEER_TLS);
        cluster.requireRefusalByJob(last, "refused: the peers use http://kvd-");
        for (String update : cluster.succeed(updates).lines().toList()) {
            cluster.node().exec(cluster.pod(0).container(), update).requireSuccess();
        }
        cluster.runUnderWrites("only TLS", last, 3, 0);
        cluster.requireRefusalByJob("helm rollback kvd 1", "refused: the peers use https://kvd-");
        cluster.succeed("helm rollback kvd --no-hooks "
                + firstGroup("(?m)^(\\d+).*deployed", cluster.succeed("helm history kvd")));
        cluster.runUnderWrites("a lost volume", "kubectl delete pvc/data-kvd-1 pod/kvd-1", 3, 0);
    }

    private void install(ChartCluster started) throws IOException {
        cluster = started;
        cluster.createSecret("login", Map.of("password", ChartCluster.PASSWORD + "\n"));
        cluster.succeed(INSTALL + "join.user=admin,join.passwordSecret=login");
        cluster.awaitMembers(3, 0);
        cluster.startWritesAsUser();
    }

    private void shrinkWhileVotersAreDown() throws IOException {
        long fourth = cluster.members().stream().filter(member -> member.getName().equals("kvd-3"))
                .findAny().orElseThrow().getID();
        cluster.takeDown("kvd-2");
        cluster.requireRefusalByJob(UPGRADE + "members=3", "is to stay and is not ready");
        cluster.kubelet().allowScheduling("kvd-2");
        cluster.awaitMembers(5, 0);

        cluster.takeDown("kvd-3");
        String removals = cluster.succeed("helm rollback kvd 1; kubectl logs job/kvd-shrink");
        // The request shows the order, because its response can be lost. If the probe of kvd-4
        // fails too, as in an election, either order is right.
        String first = firstGroup("removing the member (\\w+)", removals);
        String probes = removals.substring(0, removals.indexOf("removing the member"));
        assertTrue(probes.contains("kvd-3 is not ready"), removals);
        assertTrue(first.equals(Long.toHexString(fourth)) || probes.contains("kvd-4 is not ready"),
                () -> removals + cluster.kubelet().logTails());
        cluster.awaitMembers(3, 0);
    }

    /// The Helm rollback must succeed, although the upgrade has left a voter that is not ready.
    private void rollBackMistypedFlag() throws IOException {
        ScheduledPod last = cluster.pod(2);
        ScheduledPod next = cluster.pod(1);
        cluster.requireRefusal(UPGRADE + "'extraArgs={--mistyped}' --rollback-on-failure"
                + " --timeout " + 30 * Await.TIMEOUT_FACTOR + "s", "has been rolled back");
        cluster.awaitMembers(3, 0);
        assertTrue(last.isDeleted());
        assertFalse(next.isDeleted());
    }

    private void upgradeWhileVoterIsDown() throws IOException {
        ScheduledPod last = cluster.pod(2);
        cluster.takeDown("kvd-0");
        cluster.requireRefusalByJob(UPGRADE + "podLabels.team=other", "refused: https://kvd-0.");
        cluster.succeed(UPGRADE + "allowUnreadyVoters=true");
        String overridden = firstGroup("REVISION: (\\d+)", cluster.succeed("helm status kvd"));
        cluster.requireRefusalByJob("helm rollback kvd " + overridden, "refused: https://kvd-0.");
        assertFalse(last.isDeleted());
    }

    private void recoverFromOneVolume(Path directory) throws IOException {
        try (var page = new PageCommands("docs/kubernetes.md", directory)) {
            cluster.succeed(page.take(QUORUM));
            cluster.kubelet().allowScheduling("kvd-0");
            cluster.awaitLine(0, "the join waits");
            cluster.node().exec(cluster.pod(1).container(),
                    firstGroup("kubectl exec kvd-1 -- (.*)", page.take(QUORUM))).requireSuccess();
            cluster.succeed(page.take(QUORUM));
            page.requireAllRun(QUORUM);
        }
        cluster.awaitMembers(3, 0);
        List<Member> members = cluster.members();
        cluster.succeed("kubectl delete pod/kvd-1"); // must not force a cluster again
        cluster.awaitMembers(3, 0);
        assertEquals(members, cluster.members());
        cluster.requireAllWrites();
    }
}
