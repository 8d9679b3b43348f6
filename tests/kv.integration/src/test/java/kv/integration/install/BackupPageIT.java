package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs all commands of docs/backup.md, and the restores from a backup in docs/recovery.md: a
/// prefix is deleted and compacted away, and comes back. Then the whole member is restored.
@Tag("slow")
class BackupPageIT {

    private static final String REHEARSAL = "Rehearse a restore";
    private static final String KEYS = "After a compaction";
    private static final String CLUSTER = "Restore from the backup";
    private static final String SNAPSHOT_TIME = "kvd_backup_snapshot_timestamp_seconds";

    @TempDir
    Path temp;

    private PageCommands page;
    private ExternalCommand etcdctl;

    @Test
    void everyCommandDoesWhatThePageSays() throws IOException {
        try (ProcessCluster cluster = new ProcessCluster(temp).add(2, ServerProgram.KVD);
                PageCommands commands = new PageCommands("docs/backup.md", temp)) {
            commands.with("docs/recovery.md", KEYS, CLUSTER)
                    .with("docs/reference/backup.md", "Damage");
            ProcessMember member = cluster.member(1);
            ProcessMember copy = cluster.member(2);
            page = commands.set("DIR", member.directory()).set("ETCD_BACKUP_MAX_LAG", "1s")
                    .set("FLAGS", "--name m1 --data-dir " + member.directory()
                            + " --listen-client-urls " + member.clientUrl()
                            + " --advertise-client-urls " + member.clientUrl()
                            + " --listen-peer-urls " + member.peerUrl()
                            + " --initial-advertise-peer-urls " + member.peerUrl())
                    .replace("/mnt/backup", Files.createDirectory(temp.resolve("backup")))
                    .set("BACKUP", temp.resolve("backup").toUri()).set("NAME", "m1")
                    .set("ETCDCTL_ENDPOINTS", member.clientUrl())
                    .set("PEER_URL", member.peerUrl()).set("CLUSTER", "m1=" + member.peerUrl())
                    .replace("http://127.0.0.1:12379", copy.clientUrl())
                    .replace("http://127.0.0.1:12380", copy.peerUrl())
                    .replace("127.0.0.1:2379", member.clientUrl().getAuthority())
                    .replace("2026-01-31T08:00:00.412Z", "…")
                    .replace("2026-01-31T09:41:07.130Z", "…");
            etcdctl = member.etcdctl();
            page.take("Backup"); // for kvd init, which GuidePagesIT has
            final RunningProcess server = page.start("Backup").awaitReady();
            loseKeys(member);
            page.run("List and verify");
            page.run("List and verify");
            rehearse(member);
            bringKeysBack();
            page.run("Snapshots");
            page.run("Snapshots");

            double before = member.metric(SNAPSHOT_TIME);
            page.run("Damage");
            Await.until("the ordered snapshot is stored",
                    () -> member.metric(SNAPSHOT_TIME) > before);

            awaitBackup(member);
            page.replace("20260131-080000-9f3a1c07", page.run(CLUSTER).split(" ")[1]);
            page.run(CLUSTER);
            server.kill();
            page.run(CLUSTER);
            page.run(CLUSTER);
            page.run(CLUSTER);
            page.take(CLUSTER); // for other members, which LostDisksIT has
            page.start(CLUSTER).awaitReady();
            assertKeys();
            assertTrue(member.revision() > 1_000_000_000);
            page.requireAllRun();
        }
    }

    private void loseKeys(ProcessMember member) throws IOException {
        awaitBackup(member);
        etcdctl.succeed("put", "/app/a", "1");
        etcdctl.succeed("put", "/app/b", "2");
        awaitBackup(member);
        page.replace("2026-01-31T09:29:00Z", Instant.now());
        etcdctl.succeed("del", "/app/", "--prefix");
        etcdctl.succeed("put", "/other", "3");
        etcdctl.succeed("compact", "--physical", member.revision());
        assertTrue(etcdctl.run("get", "/app/a", "--rev", "3").output().contains("compacted"));
        awaitBackup(member);
    }

    /// Rehearses a restore. The restored copy must have the deleted keys, and must change neither
    /// the cluster nor the backup.
    private void rehearse(ProcessMember member) throws IOException {
        final long revision = member.revision();
        page.run(REHEARSAL);
        RunningProcess copy = page.start(REHEARSAL).awaitReady();
        page.run(REHEARSAL);
        page.requireAllRun(REHEARSAL);
        copy.kill();
        assertEquals(revision, member.revision());
        assertEquals(List.of("/other", "3"),
                etcdctl.succeed("get", "", "--from-key").lines().toList());
        assertEquals(1, temp.resolve("backup/histories").toFile().list().length);
    }

    private void bringKeysBack() throws IOException {
        page.run(KEYS);
        RunningProcess copy = page.start(KEYS).awaitReady();
        page.run(KEYS);
        page.run(KEYS);
        copy.kill();
        assertKeys();
    }

    private static void awaitBackup(ProcessMember member) throws IOException {
        long revision = member.revision();
        Await.until("the backup has revision " + revision,
                () -> member.metric("kvd_backup_revision") >= revision);
    }

    private void assertKeys() throws IOException {
        assertEquals(List.of("/app/a", "1", "/app/b", "2", "/other", "3"),
                etcdctl.succeed("get", "", "--from-key").lines().toList());
    }
}
