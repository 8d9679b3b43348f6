package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;
import kv.integration.program.KubeApiServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs kube-apiserver with its watch cache on three members, through a crash of the leader, its
/// return and compactions. The cache serves a consistent list only when its watch has reported
/// progress up to the current revision, and else falls back to a range.
@Tag("long")
@Tag("kubernetes")
class KubernetesIT {

    private static final int OBJECTS_PER_STEP = 5;
    private static final String CACHED_READS = "apiserver_watch_cache_consistent_read_total";

    private final List<String> created = new ArrayList<>();
    private ExternalCommand kubectl;

    @Test
    void theWatchCacheServesListsAndWatches(@TempDir Path folder) throws IOException {
        try (ProcessCluster cluster = ProcessCluster.ofThree(folder).start();
                var ports = new ReservedPorts();
                var api = new KubeApiServer(folder.resolve("api"),
                        URI.create("https://" + ports.reserveUrl().getAuthority()),
                        "https://issuer.invalid", cluster.member(1).clientUrl(),
                        "--etcd-servers=" + cluster.member(2).clientUrl(),
                        "--etcd-servers=" + cluster.member(3).clientUrl(),
                        "--etcd-compaction-interval=5s")) {
            api.awaitReady();
            kubectl = api.kubectl().with("--namespace=kube-public");
            try (RunningProcess watch =
                    kubectl.with("get", "configmaps", "--watch", "-o=name").start()) {
                createAndList();
                ProcessMember leader = cluster.leader();
                leader.kill();
                Await.until("kube-apiserver is ready again",
                        () -> kubectl.run("get", "--raw", "/readyz").exitCode() == 0);
                createAndList();
                leader.start();
                Await.until("kube-apiserver has compacted",
                        () -> leader.metric("etcd_debugging_mvcc_compact_revision") > 0);
                createAndList();
                watch.awaitLine(created.getLast());
                assertEquals(created, watch.log().lines().toList());
            }
            requireListsFromTheCache();
            cluster.requireEqualData("at the end");
        }
    }

    /// Creates objects. A list right after each write must contain the new object, and a paged list
    /// must contain all objects.
    private void createAndList() throws IOException {
        for (int i = 0; i < OBJECTS_PER_STEP; i++) {
            String name = "object-" + (char) ('a' + created.size());
            kubectl.succeed("create", "configmap", name);
            created.add("configmap/" + name);
            assertEquals(created, list("--chunk-size=0"));
        }
        assertEquals(created, list("--chunk-size=2"));
    }

    private List<String> list(String pages) throws IOException {
        return kubectl.succeed("get", "configmaps", "-o=name", pages).lines().toList();
    }

    private void requireListsFromTheCache() throws IOException {
        List<String> reads = kubectl.succeed("get", "--raw", "/metrics").lines()
                .filter(line -> line.startsWith(CACHED_READS) && line.contains("configmaps"))
                .toList();
        assertFalse(reads.isEmpty(), "kube-apiserver serves no list from its cache");
        assertEquals(List.of(),
                reads.stream().filter(line -> !line.contains("fallback=\"false\"")).toList());
    }
}
