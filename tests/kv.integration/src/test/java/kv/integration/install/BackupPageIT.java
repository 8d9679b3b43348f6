package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kv.integration.program.Await;
import kv.integration.program.ClusterMember;
import kv.integration.program.Etcdctl;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs all commands of docs/backup.md: a prefix is deleted and compacted away, and comes back.
/// Then the whole member is restored.
@Tag("long")
class BackupPageIT {

    private static final String KEYS = "Bring deleted keys back";
    private static final String CLUSTER = "Restore a cluster";

    @TempDir
    Path temp;

    private PageCommands page;
    private Etcdctl etcdctl;

    @Test
    void everyCommandDoesWhatThePageSays() throws IOException {
        try (ClusterMember member = ClusterMember.kvd("m1", temp);
                ClusterMember copy = ClusterMember.kvd("copy", temp);
                PageCommands commands = new PageCommands("docs/backup.md", temp)) {
            page = commands.set("DIR", member.directory()).set("ETCD_BACKUP_MAX_LAG", "1s")
                    .set("FLAGS", "--name m1 --data-dir " + member.directory()
                            + " --listen-client-urls " + member.client()
                            + " --advertise-client-urls " + member.client()
                            + " --listen-peer-urls " + member.peer()
                            + " --initial-advertise-peer-urls " + member.peer())
                    .replace("/mnt/backup", Files.createDirectory(temp.resolve("backup")))
                    .replace("http://10.0.0.1:2380", member.peer())
                    .replace("http://127.0.0.1:12379", copy.client())
                    .replace("http://127.0.0.1:12380", copy.peer())
                    .replace("127.0.0.1:2379", member.client().getAuthority())
                    .replace("2026-01-31T08:00:00.412Z", "…")
                    .replace("2026-01-31T09:41:07.130Z", "…");
            etcdctl = new Etcdctl(member.client());
            final Process server = start("Backup");
            loseKeys(member);
            page.run("List and verify");
            page.run("List and verify");
            bringKeysBack();
            page.run("Snapshots");
            page.run("Snapshots");

            awaitBackup(member);
            server.destroyForcibly().onExit().join();
            page.run(CLUSTER);
            page.run(CLUSTER);
            page.run(CLUSTER);
            start(CLUSTER);
            assertKeys();
            assertTrue(member.status().getHeader().getRevision() > 1_000_000_000);
            page.requireAllRun();
        }
    }

    private void loseKeys(ClusterMember member) throws IOException {
        awaitBackup(member);
        ask("put", "/app/a", "1");
        ask("put", "/app/b", "2");
        awaitBackup(member);
        page.replace("2026-01-31T09:29:00Z", Instant.now());
        ask("del", "/app/", "--prefix");
        ask("put", "/other", "3");
        ask("compact", "--physical", Long.toString(member.status().getHeader().getRevision()));
        assertTrue(etcdctl.run("get", "/app/a", "--rev", "3").output().contains("compacted"));
        awaitBackup(member);
    }

    private void bringKeysBack() throws IOException {
        page.run(KEYS);
        Process copy = start(KEYS);
        page.run(KEYS);
        page.run(KEYS);
        copy.destroyForcibly();
        assertKeys();
    }

    private static void awaitBackup(ClusterMember member) throws IOException {
        long revision = member.status().getHeader().getRevision();
        Await.until("the backup has revision " + revision,
                () -> member.metric("kvd_backup_revision") >= revision);
    }

    private Process start(String heading) throws IOException {
        Path log = Files.createTempFile(temp, "server", ".log");
        Process server = page.start(heading, log);
        Await.until("the member is ready", () -> !server.isAlive()
                || Files.readString(log).contains("ready to serve client requests"));
        assertTrue(server.isAlive(), Files.readString(log));
        return server;
    }

    private String ask(String... arguments) throws IOException {
        Etcdctl.Outcome outcome = etcdctl.run(arguments);
        assertEquals(0, outcome.exitCode(), outcome.output());
        return outcome.output();
    }

    private void assertKeys() throws IOException {
        assertEquals(List.of("/app/a", "1", "/app/b", "2", "/other", "3"),
                ask("get", "", "--from-key").lines().toList());
    }
}
