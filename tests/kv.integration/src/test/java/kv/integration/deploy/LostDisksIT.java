package kv.integration.deploy;

import static kv.integration.deploy.ChartCluster.INSTALL;
import static kv.integration.deploy.ChartCluster.UPGRADE;
import static kv.integration.deploy.ChartCluster.firstGroup;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.ExternalProgram;
import kv.harness.RunningProcess;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.PageCommands;
import kv.integration.program.S3Server;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The chart's three members, with TLS, users and an encrypted backup in a real S3 server, lose all
/// disks under load, and start empty. The test recovers from that one disaster twice: with the
/// commands of docs/recovery.md, and with those of docs/kubernetes.md. A rollback then returns to
/// the restore.
@Tag("long")
@Tag("alone")
@Tag("helm")
@Tag("kubernetes")
@Tag("s3")
class LostDisksIT {

    private static final String RECOVERY_HEADING = "Restore from the backup";
    private static final String CHART_HEADING = "Restore the cluster";
    private static final String SHOWN_HISTORY = "20260131-080000-9f3a1c07";
    private static final String SHOWN_INDEX = "52388";
    private static final String URL = "s3://" + S3Server.BUCKET + "/kvd?region=us-east-1";
    private static final List<Integer> ORDINALS = List.of(0, 1, 2);
    private static final long MAX_BACKUP_LAG_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MIN_BACKED_UP_WRITES = 50;
    private static final Pattern RESTORABLE = Pattern.compile("(?m)^kvd_backup_revision [1-9]");

    private Path directory;
    private S3Server s3;
    private ChartCluster cluster;
    private SteadyWriter writer;
    /// The keys that were written more than five seconds before the disaster.
    private Set<String> backedUpKeys;
    private Set<String> restoredKeys;
    private int writeCountBeforeRestore;

    @BeforeAll
    static void requirePrograms() {
        ChartCluster.requirePrograms();
        ExternalProgram.require("weed", "seaweedfs, which Debian lacks: conda-forge");
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void theManualAndTheChartBringTheWritesBack(@TempDir Path temp) throws Exception {
        directory = temp;
        try (var started = new ChartCluster(temp);
                var server = new S3Server(temp.resolve("s3"), ContainerHost.ADDRESS)) {
            cluster = started;
            writer = cluster.writer();
            s3 = server;
            install();
            writeAndLoseDisks();
            String upgrade = followChartPage();
            List<ContainerSpec> restored = followBackupPage();
            restoreWithChart(upgrade);
            rollBackToTheRestore();
            cluster.succeed("kubectl delete statefulset/kvd --cascade=foreground");
            requireRestoredByHand(restored);
        }
    }

    private void install() throws IOException {
        String key =
                Base64.getEncoder().encodeToString("the 32 bytes of a key for a test".getBytes());
        Files.writeString(Files.createDirectory(directory.resolve("key")).resolve("key"), key);
        cluster.createSecret("key", Map.of("key", key));
        cluster.createSecret("aws", s3.environment());
        s3.awaitBucket();
        cluster.succeed(INSTALL + "join.certSecret=admin,backup.keySecret=key,"
                + "backup.credentialsSecret=aws,backup.url='" + URL + "'");
        cluster.awaitMembers(3, 0);
        cluster.await("the backup has a snapshot", this::isRestorable);
    }

    private boolean isRestorable() throws IOException {
        for (ScheduledPod pod : cluster.kubelet().readyPods()) {
            URI url = URI.create("http://" + pod.container().address() + ":2381/metrics");
            try (InputStream page = url.toURL().openStream()) {
                if (RESTORABLE.matcher(new String(page.readAllBytes())).find()) {
                    return true;
                }
            }
        }
        return false;
    }

    private void writeAndLoseDisks() throws IOException {
        cluster.startWritesAsUser();
        Await.until("writes are older than five seconds", () ->
                writer.acknowledgedBefore(System.nanoTime() - MAX_BACKUP_LAG_NS).size()
                        >= MIN_BACKED_UP_WRITES);
        cluster.succeed("kubectl delete pvc --all --wait=false"); // they go with their pods
        backedUpKeys = writer.acknowledgedBefore(System.nanoTime() - MAX_BACKUP_LAG_NS);
        ORDINALS.forEach(ordinal -> cluster.pod(ordinal).crash());
        for (int ordinal : ORDINALS) {
            cluster.awaitLine(ordinal, "the join waits");
        }
    }

    /// @return the page's last command, the Helm upgrade that restores the cluster
    private String followChartPage() throws IOException {
        try (var page = new PageCommands("docs/kubernetes.md", directory)) {
            String list = runInFirstPod(page.take(CHART_HEADING));
            assertEquals(1, list.split("founded empty").length - 1, list);
            page.replace(SHOWN_HISTORY, firstGroup("history (\\S+)", list))
                    .replace(SHOWN_INDEX, firstGroup("  to .* index (\\d+)", list));
            runInFirstPod(page.take(CHART_HEADING));
            String deletion = page.take(CHART_HEADING);
            String upgrade = page.take(CHART_HEADING);
            page.requireAllRun(CHART_HEADING);
            cluster.requireRefusal(upgrade, "to keep the present data, clear backup.restore");
            cluster.succeed(deletion);
            return upgrade;
        }
    }

    private String runInFirstPod(String kubectlLine) throws IOException {
        return cluster.node().run(cluster.pod(0).container().spec().with(Map.of("URL", URL))
                .runningInShell(firstGroup("kubectl exec kvd-0 -- (.*)", kubectlLine)))
                .requireSuccess();
    }

    /// Restores each member with the commands of docs/recovery.md, in the folders of the deleted
    /// volumes, which the node still has.
    ///
    /// @return a container for each member, which runs the page's last command to start the member
    private List<ContainerSpec> followBackupPage() throws IOException {
        List<ContainerSpec> members = new ArrayList<>();
        String history = "";
        String index = "";
        for (int ordinal : ORDINALS) {
            ContainerSpec pod = cluster.pod(ordinal).container().spec();
            Path volume = pod.volumes().get("/var/lib/kvd");
            try (PageCommands page = backupPage(pod, volume)) {
                boolean first = ordinal == 0;
                String list = first ? page.run(RECOVERY_HEADING) : page.take(RECOVERY_HEADING);
                history = first ? firstGroup("history (\\S+)", list) : history;
                page.replace(SHOWN_HISTORY, history).run(RECOVERY_HEADING);
                page.run(RECOVERY_HEADING);
                page.run(RECOVERY_HEADING);
                if (first) {
                    index = firstGroup("--to-index (\\d+)", page.run(RECOVERY_HEADING));
                    page.take(RECOVERY_HEADING);
                } else {
                    page.take(RECOVERY_HEADING);
                    page.replace(SHOWN_INDEX, index).run(RECOVERY_HEADING);
                }
                members.add(withUsualFlags(pod).runningInShell(page.take(RECOVERY_HEADING)));
            }
        }
        return members;
    }

    private PageCommands backupPage(ContainerSpec pod, Path volume) throws IOException {
        var page = new PageCommands("docs/recovery.md", volume);
        s3.environment().forEach(page::set);
        return page.set("BACKUP", URL + " --backup-key-file " + directory.resolve("key/key"))
                .set("DIR", volume.resolve("data")).set("NAME", pod.environment().get("POD_NAME"))
                .set("PEER_URL", firstGroup(
                        "--initial-advertise-peer-urls=([^,]+)", pod.command().toString()))
                .set("CLUSTER", pod.environment().get("ETCD_INITIAL_CLUSTER"))
                .replace("2026-01-31T09:41:07.130Z", "…");
    }

    private static ContainerSpec withUsualFlags(ContainerSpec pod) {
        return pod.with(Map.of("BACKUP", URL + " --backup-key-file /etc/kvd/backup/key",
                "FLAGS", pod.command().stream().dropWhile(word -> !word.startsWith("--"))
                        .filter(flag -> !flag.startsWith("--backup-"))
                        .collect(Collectors.joining(" "))));
    }

    /// Helm fails because the third pod has no node. That pod starts when the others have written
    /// a new history, and a rollback to the failed revision ends the restore.
    private void restoreWithChart(String upgrade) throws IOException {
        writeCountBeforeRestore = writer.sentCount();
        cluster.kubelet().holdScheduling("kvd-2");
        try (RunningProcess helm = cluster.shell("exec " + upgrade).start()) {
            cluster.awaitLine(0, "restored index " + firstGroup("--to-index (\\d+)", upgrade));
            cluster.failFounding(helm);
        }
        cluster.requireRefusal(upgrade + " --set members=5", "a restore has not ended");
        cluster.await("the new cluster has a backup", this::isRestorable);
        cluster.kubelet().allowScheduling("kvd-2");
        cluster.awaitLine(2, "nothing is restored");
        cluster.awaitMembers(3, 0);
        cluster.succeed("helm rollback kvd 2");
        cluster.runUnderWrites("a lost volume", "kubectl delete pvc/data-kvd-2 pod/kvd-2", 3, 0);
        cluster.awaitLine(2, "restoring has ended");
        restoredKeys = oldKeys(cluster.pod(0).container());
        assertTrue(restoredKeys.containsAll(backedUpKeys),
                restoredKeys + " lacks some of " + backedUpKeys);
        // The backup need not have the writes of the last seconds.
        writer.acknowledgedKeys().removeIf(key -> isOld(key) && !restoredKeys.contains(key));
    }

    /// Grows to five members, so that the Helm rollback to the restore must remove members.
    private void rollBackToTheRestore() throws IOException {
        cluster.runUnderWrites("3 to 5", UPGRADE + "members=5", 5, 0);
        cluster.runUnderWrites("a rollback to the restore", "helm rollback kvd 2", 3, 0);
        cluster.requireAllWrites();
        ORDINALS.forEach(ordinal -> requireRestored(cluster.pod(ordinal).container()));
    }

    private void requireRestoredByHand(List<ContainerSpec> restored) throws IOException {
        List<ContainerHost.Container> members = new ArrayList<>();
        for (int ordinal : ORDINALS) {
            members.add(cluster.node()
                    .start(cluster.pod(ordinal).container().host(), restored.get(ordinal)));
        }
        for (ContainerHost.Container member : members) {
            cluster.node().awaitProbe(member, member.address(), "2381", "/readyz");
            writer.add(member);
            requireRestored(member);
        }
    }

    /// Requires the restored keys and the users.
    private void requireRestored(ContainerHost.Container member) {
        assertEquals(restoredKeys, oldKeys(member));
        assertEquals(Status.Code.PERMISSION_DENIED, assertThrows(StatusRuntimeException.class,
                () -> writer.client(member).put("other", "")).getStatus().getCode());
    }

    private Set<String> oldKeys(ContainerHost.Container member) {
        return writer.keys(member).stream().filter(this::isOld).collect(Collectors.toSet());
    }

    private boolean isOld(String key) {
        return Integer.parseInt(key.substring("key/".length())) < writeCountBeforeRestore;
    }
}
