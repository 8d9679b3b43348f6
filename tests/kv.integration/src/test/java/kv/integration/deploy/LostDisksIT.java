package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.ExternalProgram;
import kv.integration.program.OwnNetwork;
import kv.integration.program.PageCommands;
import kv.integration.program.S3Server;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The chart's three members, with TLS, users and an encrypted backup in a real S3 server, lose
/// all disks under load, and start empty. That one disaster is mended twice: with the commands of
/// docs/recovery.md, and with those of docs/kubernetes.md.
@Tag("long")
@Tag("alone")
@Tag("helm")
@Tag("s3")
class LostDisksIT {

    private static final String MANUAL = "Restore from the backup";
    private static final String CHART = "Restore the cluster";
    private static final String SHOWN_HISTORY = "20260131-080000-9f3a1c07";
    private static final String SHOWN_INDEX = "52388";
    private static final String URL = "s3://" + S3Server.BUCKET + "/kvd?region=us-east-1";
    private static final List<Integer> MEMBERS = List.of(0, 1, 2);
    private static final long PROMISED_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int PROMISED_WRITES = 50;

    private Path directory;
    private Node node;
    private S3Server s3;
    private ChartCluster cluster;
    private SteadyWriter writer;
    /// The keys that were written more than five seconds before the disaster.
    private Set<String> promised;

    @BeforeAll
    static void requirePrograms() {
        ChartIT.requireHelm();
        ExternalProgram.require("weed", "seaweedfs, which Debian lacks: conda-forge");
    }

    @Test
    @ExtendWith(OwnNetwork.class)
    void theManualAndTheChartBringTheWritesBack(@TempDir Path temp) throws IOException {
        directory = temp;
        try (var machine = new Node(temp);
                var server = new S3Server(temp.resolve("s3"), Node.ADDRESS)) {
            node = machine;
            s3 = server;
            install();
            try (var client = new SteadyWriter(temp.resolve("client"))) {
                writer = client;
                writeAndLoseDisks();
                for (int ordinal : MEMBERS) {
                    cluster.start(ordinal);
                    cluster.pod(ordinal).process().awaitLine("the join waits");
                }
                String setting = followChartPage();
                List<ContainerSpec> restored = followBackupPage();
                Set<String> keys = restoreWithChart(setting);
                for (int ordinal : MEMBERS) {
                    cluster.start(ordinal, restored.get(ordinal));
                }
                assertEquals(keys, requireRestored(MEMBERS));
            }
        }
    }

    private void install() throws IOException {
        cluster = new ChartCluster(node, directory);
        Files.writeString(Files.createDirectory(directory.resolve("key")).resolve("key"),
                Base64.getEncoder().encodeToString("the 32 bytes of a key for a test".getBytes()));
        Path credentials = Files.createDirectory(directory.resolve("aws"));
        for (Map.Entry<String, String> variable : s3.environment().entrySet()) {
            Files.writeString(credentials.resolve(variable.getKey()), variable.getValue());
        }
        cluster.install("join.certSecret=admin,backup.keySecret=key,backup.credentialsSecret=aws,"
                + "backup.url=" + URL);
        s3.awaitBucket();
    }

    private void startAll() throws IOException {
        for (int ordinal : MEMBERS) {
            cluster.start(ordinal);
        }
        for (int ordinal : MEMBERS) {
            writer.add(cluster.awaitReady(ordinal));
        }
        cluster.finish();
        cluster.awaitBackup();
    }

    private void writeAndLoseDisks() throws IOException {
        startAll();
        node.exec(cluster.pod(0), "kvsh --command-timeout=1m user add admin --no-password")
                .succeeded();
        ChartCluster.enableUsers(writer.client(cluster.pod(0)));
        writer.start();
        Await.until("writes are older than five seconds", () -> writer
                .acknowledgedBefore(System.nanoTime() - PROMISED_NS).size() >= PROMISED_WRITES);
        promised = writer.acknowledgedBefore(System.nanoTime() - PROMISED_NS);
        cluster.killAll();
        writer.abandon();
        for (int ordinal : MEMBERS) {
            cluster.loseVolume(ordinal);
        }
    }

    /// Does what kubectl would do. The deleted volumes are kept for the other page.
    ///
    /// @return the setting for helm
    private String followChartPage() throws IOException {
        try (var page = new PageCommands("docs/kubernetes.md", directory)) {
            String list = node.run(cluster.pod(0).spec().with(Map.of("URL", URL))
                    .runningInShell(find("kubectl exec kvd-0 -- (.*)", page.take(CHART))))
                    .succeeded();
            assertEquals(1, list.split("founded empty").length - 1, list);
            page.replace(SHOWN_HISTORY, find("history (\\S+)", list))
                    .replace(SHOWN_INDEX, find("  to .* index (\\d+)", list));
            find("kubectl delete (statefulset,pvc) ", page.take(CHART));
            cluster.killAll();
            for (int ordinal : MEMBERS) {
                Files.move(directory.resolve("data-kvd-" + ordinal),
                        directory.resolve("old-data-kvd-" + ordinal));
            }
            String setting = find("--reuse-values +--set '(.*)'", page.take(CHART));
            page.requireAllRun();
            return setting;
        }
    }

    /// @return the members, whose start is the last command of the page
    private List<ContainerSpec> followBackupPage() throws IOException {
        List<ContainerSpec> members = new ArrayList<>();
        String history = "";
        String index = "";
        for (int ordinal : MEMBERS) {
            ContainerSpec pod = cluster.pod(ordinal).spec();
            Path volume = directory.resolve("old-data-kvd-" + ordinal);
            try (PageCommands page = backupPage(pod, volume)) {
                boolean first = ordinal == 0;
                String list = first ? page.run(MANUAL) : page.take(MANUAL);
                history = first ? find("history (\\S+)", list) : history;
                page.replace(SHOWN_HISTORY, history).run(MANUAL);
                page.run(MANUAL);
                if (first) {
                    index = find("--to-index (\\d+)", page.run(MANUAL));
                    page.take(MANUAL);
                } else {
                    page.take(MANUAL);
                    page.replace(SHOWN_INDEX, index).run(MANUAL);
                }
                members.add(withUsualFlags(pod).mounting("/var/lib/kvd", volume)
                        .runningInShell(page.take(MANUAL)));
            }
        }
        return members;
    }

    private PageCommands backupPage(ContainerSpec pod, Path volume) throws IOException {
        var page = new PageCommands("docs/recovery.md", volume);
        s3.environment().forEach(page::set);
        return page.set("BACKUP", URL + " --backup-key-file " + directory.resolve("key/key"))
                .set("DIR", volume.resolve("data")).set("NAME", pod.environment().get("POD_NAME"))
                .set("PEER_URL",
                        find("--initial-advertise-peer-urls=([^,]+)", pod.command().toString()))
                .set("CLUSTER", pod.environment().get("ETCD_INITIAL_CLUSTER"))
                .replace("2026-01-31T09:41:07.130Z", "…");
    }

    private static ContainerSpec withUsualFlags(ContainerSpec pod) {
        return pod.with(Map.of("BACKUP", URL + " --backup-key-file /etc/kvd/backup/key",
                "FLAGS", pod.command().stream().dropWhile(word -> !word.startsWith("--"))
                        .filter(flag -> !flag.startsWith("--backup-"))
                        .collect(Collectors.joining(" "))));
    }

    /// The third pod starts when the others have written a new history, and then loses its volume.
    ///
    /// @return the restored keys
    private Set<String> restoreWithChart(String setting) throws IOException {
        cluster.upgrade(setting);
        for (int ordinal : List.of(0, 1)) {
            assertEquals(find("--to-index (\\d+)", setting),
                    find("restored index (\\d+)", cluster.start(ordinal)));
        }
        Set<String> keys = requireRestored(List.of(0, 1));
        cluster.awaitBackup();
        find("(nothing is restored)", cluster.start(2));
        assertEquals(keys, requireRestored(List.of(2)));

        cluster.finish();
        node.kill(cluster.pod(2));
        cluster.loseVolume(2);
        assertEquals("", cluster.start(2));
        assertEquals(keys, requireRestored(List.of(2)));
        cluster.killAll();
        return keys;
    }

    /// Requires the same keys at these members, the promised ones among them, and the users.
    private Set<String> requireRestored(List<Integer> ordinals) throws IOException {
        Set<Set<String>> found = new HashSet<>();
        for (int ordinal : ordinals) {
            Node.Container member = cluster.awaitReady(ordinal);
            writer.add(member);
            found.add(writer.keys(member));
            assertEquals(Status.Code.PERMISSION_DENIED, assertThrows(StatusRuntimeException.class,
                    () -> writer.client(member).put("other", "")).getStatus().getCode());
        }
        assertEquals(1, found.size());
        Set<String> keys = found.iterator().next();
        assertTrue(keys.containsAll(promised), keys + " lacks some of " + promised);
        return keys;
    }

    /// The group of the first match, which must exist.
    private static String find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst()
                .orElseThrow(() -> new AssertionError("no " + pattern + " in\n" + text)).group(1);
    }
}
