package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import kv.harness.Await;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of docs/trial.md beside a live etcd of version 3.5 or later.
@Tag("long")
@Tag("any-etcd")
@Tag("newer-etcd")
@Timeout(900)
class TrialPageIT {

    private static final String VALUE = "a value that occurs once";

    @TempDir
    Path folder;

    private PageCommands page;
    private ProcessMember etcd;
    /// Only reserves the addresses; the page's command starts the program.
    private ProcessMember replica;

    @Test
    void allCommandsWork() throws IOException {
        ServerProgram program = ServerProgram.etcd();
        assumeFalse(program.isEtcdBefore("3.5.0"), "needs a newer etcd in -Dkvd.etcd");
        try (var commands = new PageCommands("docs/trial.md", folder)
                        .with("docs/moving.md", "By joining");
                var voter = ProcessMember.etcd(folder.resolve("voter"));
                var addresses = ProcessMember.kvd(folder.resolve("unused"))) {
            etcd = voter.start();
            replica = addresses;
            page = commands.set("ETCDCTL_ENDPOINTS", etcd.clientUrl())
                    .replace("etcdutl", program.path().resolveSibling("etcdutl"))
                    .replace("/var/lib/etcd/m1", etcd.directory()).replace("/var/lib", folder)
                    .replace("/mnt/backup", Files.createDirectory(folder.resolve("backup")))
                    .replace("--replica", "--replica --corrupt-check-time=1s")
                    .replace("http://10.0.0.1:2379", etcd.clientUrl())
                    .replace("http://10.0.0.4:2379", replica.clientUrl())
                    .replace("http://10.0.0.4:2380", replica.peerUrl());
            rehearse();
            final RunningProcess running = page.start("Start the replica").awaitReady();
            page.repeat("Start the replica");
            restoreTheMomentBeforeADeletion();
            findADifference();
            page.replace("2be1eb8f84b7f63e", Long.toHexString(replica.id()))
                    .run("Move, or remove the replica");
            assertEquals(0, running.awaitExit());
            moveByJoining();
            page.requireAllRun();
        }
    }

    private void rehearse() throws IOException {
        etcd.etcdctl().succeed("put", "kept", VALUE);
        page.run("Rehearse");
        page.run("Rehearse");
        etcd.etcdctl().succeed("put", "deleted", "in the snapshot");
        for (int command = 0; command < 3; command++) {
            page.run("Rehearse");
        }
    }

    private void restoreTheMomentBeforeADeletion() throws IOException {
        etcd.etcdctl().succeed("put", "deleted", "in the log");
        awaitBackup();
        Instant moment = Instant.now();
        Await.until("the replica has confirmed that moment", () ->
                Duration.between(moment, Instant.now()).toSeconds()
                        > replica.metric("kvd_backup_age_seconds"));
        etcd.etcdctl().succeed("del", "deleted");
        awaitBackup();
        page.replace("2027-01-30T09:41:00Z", moment).run("Restore from its backup");
        page.run("Restore from its backup");
        try (var restored = ProcessMember.etcd(folder.resolve("etcd/restored"))) {
            assertEquals("deleted\nin the log",
                    restored.start().etcdctl().succeed("get", "deleted").strip());
            assertTrue(restored.revision() > etcd.revision());
        }
    }

    private void awaitBackup() throws IOException {
        Await.until("the backup is current",
                () -> replica.metric("kvd_backup_revision") == etcd.revision());
    }

    private void moveByJoining() throws IOException {
        try (var next = ProcessMember.kvd(folder.resolve("m2"))) {
            Files.writeString(folder.resolve("m2.yml"), """
                    name: m2
                    listen-client-urls: %1$s
                    advertise-client-urls: %1$s
                    listen-peer-urls: %2$s
                    initial-advertise-peer-urls: %2$s
                    join: %3$s
                    """.formatted(next.clientUrl(), next.peerUrl(), etcd.clientUrl()));
            page.start("By joining").awaitLine("this member has joined the cluster as a voter");
            page.replace("2be1eb8f84b7f63e", Long.toHexString(next.id()))
                    .replace("8e9e05c52164694d", Long.toHexString(etcd.id())).run("By joining");
            page.set("ETCDCTL_ENDPOINTS", next.clientUrl()).repeat("By joining");
            assertEquals("later\nvalue", next.etcdctl().succeed("get", "later").strip());
        }
    }

    /// Changes a value in etcd's database, which has no checksums. With the replica's hash, etcd's
    /// check would then refuse the start.
    private void findADifference() throws IOException {
        etcd.stop();
        Path database = etcd.directory().resolve("member/snap/db");
        Files.writeString(database, Files.readString(database, StandardCharsets.ISO_8859_1)
                .replace(VALUE, VALUE.toUpperCase(Locale.ROOT)), StandardCharsets.ISO_8859_1);
        etcd.start(etcd.program().isEtcdBefore("3.6.0") ? "--experimental-initial-corrupt-check"
                : "--feature-gates=InitialCorruptCheck=true");
        Await.until("the replica differs", () -> replica.metric("kvd_data_contradicted") == 1);
        etcd.etcdctl().succeed("put", "later", "value");
    }
}
