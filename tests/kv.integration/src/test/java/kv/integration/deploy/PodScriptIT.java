package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.integration.program.IsolatedNetwork;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Runs the script of the chart's pods without Kubernetes.
@Tag("slow")
class PodScriptIT {

    private static final String OWN_URL = "http://kvd-0.kvd-peers.default.svc.cluster.local:2380";

    @BeforeAll
    static void requireEtcd() throws IOException {
        HostFeature.BASH_4.ifMissing(Assumptions::abort);
        ServerProgram.etcd();
    }

    private static ExternalCommand script() {
        return ExternalCommand.of("bash", RenderedChart.CHART.resolve("scripts/pod.sh"))
                .withEnv("PATH", LinkedImage.BUILT.resolve("bin") + ":" + System.getenv("PATH"))
                .withEnv(Map.of("POD_NAME", "kvd-0", "RELEASE", "kvd", "KVD_MEMBERS", "1",
                        "KVD_PERMIT", "1", "ETCD_JOIN", "http://127.0.0.1:2379",
                        "ETCD_JOIN_REPLACE", "true", "ETCD_INITIAL_CLUSTER_STATE", "existing",
                        "ETCD_INITIAL_CLUSTER", "kvd-0=" + OWN_URL));
    }

    private static ExternalCommand restore(String kind, Path data) {
        return script().withEnv("KVD_PERMIT_RESTORE", "token")
                .with("restore", "token", kind, "source", "--data-dir=" + data);
    }

    /// Lets etcd write a data directory, and returns the command of a pod that finds it.
    private static ExternalCommand podOverEtcd(Path data, String storedUrl) throws IOException {
        try (ProcessMember etcd = ProcessMember.etcd(data)) {
            etcd.start().etcdctl().succeed(
                    "member", "update", Long.toHexString(etcd.id()), "--peer-urls", storedUrl);
            etcd.stop();
        }
        return script().with("member", "--name=kvd-0", "--data-dir=" + data,
                "--initial-advertise-peer-urls=" + OWN_URL);
    }

    /// The ConfigMap of a chart up to kvd 0.5.0 lacks what the hook needs for its checks.
    @Test
    void refusesToUpgradeAClusterWhosePeerListenersAreUnknown() throws IOException {
        CommandResult refusal = script().withEnv("CHART", "kvd").run("prepare", 1, 0, 0, 0, 0);

        assertEquals(1, refusal.exitCode());
        assertEquals("refused: upgrade this cluster to the chart of kvd 0.10.0 first",
                refusal.output().strip());
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void refusesTheClaimOfAnotherChartUnchanged(@TempDir Path directory) throws IOException {
        Path data = directory.resolve("data");
        String stored = OWN_URL.replace("-peers", "-headless");
        ExternalCommand pod = podOverEtcd(data, stored);
        var checksums = ExternalCommand.script("find . -type f -exec cksum {} + | sort")
                .inDirectory(data);
        String before = checksums.succeed();
        CommandResult refusal = pod.run();

        assertEquals(1, refusal.exitCode());
        assertTrue(refusal.output().contains(stored + ", but this pod serves " + OWN_URL),
                refusal::output);
        CommandResult restore = restore("snapshot", data).run();
        assertEquals(1, restore.exitCode());
        assertTrue(restore.output().contains("under another name"), restore::output);
        assertEquals(before, checksums.succeed());
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void convertsDataWhoseShortUrlItServes(@TempDir Path directory) throws IOException {
        try (RunningProcess pod =
                podOverEtcd(directory.resolve("data"), "http://kvd-0.kvd-peers:2380").start()) {
            pod.await("the data is converted", () -> pod.log().contains("took over"));
            pod.stop();
        }
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void restoresNoSnapshotBesideAReadyVoter(@TempDir Path directory) throws IOException {
        Path leftovers = Files.createDirectories(directory.resolve("restoring"));
        HttpServer voter = HttpServer.create(new InetSocketAddress("127.0.0.1", 2381), 0,
                "/readyz", exchange -> exchange.sendResponseHeaders(200, -1));
        voter.start();
        try {
            String log = restore("snapshot", directory).succeed();

            assertTrue(log.contains("so this pod joins"), log);
            assertFalse(Files.exists(leftovers));
            assertTrue(restore("backup", directory).succeed("--help").contains("--to-index"));
        } finally {
            voter.stop(0);
        }
    }
}
