package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One of three members has a different value for one key. It must refuse to start if it is
/// configured to check for corruption; otherwise the leader must detect the difference. After its
/// removal from the cluster, it must exit.
@Tag("slow")
@Timeout(300)
class CorruptionIT {

    private static final Path SOUND = Path.of(System.getProperty("kvd.root"),
            "tests/golden/disk/snapshots/v3.7.1-keys5000.db.gz");

    @AutoClose
    private ProcessCluster cluster;

    @Test
    void aMemberWithDifferentDataIsDetected(@TempDir Path directory) throws IOException {
        cluster = ProcessCluster.ofThree(directory);
        restore(directory);
        cluster.member(1).launch("--corrupt-check-time=500ms");
        cluster.member(2).launch("--corrupt-check-time=500ms");
        cluster.member(1).awaitLeader();
        ProcessMember odd = cluster.member(3);
        odd.launch("--feature-gates=InitialCorruptCheck=true");
        assertEquals(1, odd.process().awaitExit(), odd.log());
        assertTrue(odd.log().contains("found data inconsistency with peers"), odd.log());

        odd.launch();
        ExternalCommand client = cluster.member(1).etcdctl();
        Await.until("the different member is detected",
                () -> alarms(client).contains("alarm:CORRUPT"));
        String id = Long.toUnsignedString(odd.id());
        assertTrue(alarms(client).contains("memberID:" + id), alarms(client));
        assertTrue(client.run("put", "a", "b").output()
                .contains("etcdserver: corrupt cluster"));
        assertEquals("key-04807\nvalue 4807\n", client.run("get", "key-04807").output());
        assertEquals(0, client.run("alarm", "disarm").exitCode());
        showsItsPeers(cluster.member(1), odd);
        Await.until("the comparison of the live keys reports it too",
                () -> cluster.member(1).metrics().contains("\nkvd_peers_with_different_keys 1"));
        String hex = Long.toHexString(odd.id());
        Await.until("the member can be removed",
                () -> client.run("member", "remove", hex).exitCode() == 0);
        assertEquals(0, odd.process().awaitExit(), odd.log());
        assertTrue(odd.log().contains("permanently removed from the cluster"), odd.log());
        assertTrue(odd.log().contains("keep the directory"), odd.log());
        // A later check may have raised the member's alarm again.
        assertEquals(0, client.run("alarm", "disarm").exitCode());
        Await.until("it has left the metrics", () -> !cluster.member(1).metrics().contains(hex));
    }

    private static void showsItsPeers(ProcessMember member, ProcessMember other)
            throws IOException {
        String peer = Long.toHexString(other.id());
        String metrics = member.metrics();
        for (String name : List.of("etcd_network_known_peers", "etcd_network_active_peers")) {
            assertTrue(metrics.lines().anyMatch(line -> line.startsWith(name + "{")
                    && line.contains("\"" + peer + "\"") && line.endsWith(" 1")), metrics);
        }
        for (String name : List.of("etcd_server_heartbeat_send_failures_total ",
                "etcd_server_learner_promote_successes ",
                "etcd_server_snapshot_apply_in_progress_total ",
                "etcd_server_client_requests_total{client_api_version=\"")) {
            assertTrue(metrics.contains("\n" + name), name + metrics);
        }
    }

    private static String alarms(ExternalCommand client) throws IOException {
        return client.run("alarm", "list").output();
    }

    private void restore(Path directory) throws IOException {
        byte[] database;
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(SOUND))) {
            database = packed.readAllBytes();
        }
        Path sound = Files.write(directory.resolve("sound.db"), database);
        String text = new String(database, StandardCharsets.ISO_8859_1);
        Path damaged = Files.write(directory.resolve("damaged.db"),
                text.replace("value 4807", "value 4806").getBytes(StandardCharsets.ISO_8859_1));
        cluster.member(1).restore(sound, "--skip-hash-check");
        cluster.member(2).restore(sound, "--skip-hash-check");
        cluster.member(3).restore(damaged, "--skip-hash-check");
    }
}
