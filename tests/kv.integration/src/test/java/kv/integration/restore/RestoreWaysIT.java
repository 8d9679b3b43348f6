package kv.integration.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Kills three members under a writer, and restores them twice from the same source, with default
/// flags. The clients stay connected to the first member's address.
@Tag("long")
@Timeout(600)
class RestoreWaysIT {

    private static final ExternalCommand KVD = LinkedImage.BUILT.kvd();
    private static final int WRITES = 30;

    @TempDir
    Path temp;

    @AutoClose
    private ProcessCluster cluster;
    @AutoClose
    private LastingClients clients;
    private URI backup;
    private Instant savedAt;
    private long savedRevision;

    enum Way {
        SNAPSHOT, BACKUP_TO_TIME, BACKUP_TO_REVISION, BACKUP_TO_FILE, BACKUP_END, DATA_DIRECTORY,
        RECOVER, RECOVER_FROM_BACKUP
    }

    @ParameterizedTest
    @EnumSource
    void clientsMissNothingAndNoRescueLosesAWrite(Way way) throws IOException {
        backup = Files.createDirectory(temp.resolve("backup")).toUri();
        cluster = ProcessCluster.ofThree(temp, "--backup-url", backup).start();
        clients = new LastingClients(cluster.member(1).clientUrl());
        final long promised = loseTheCluster(way);

        for (int round = 1; round <= 2; round++) {
            final long reloads = clients.reloads();
            final long lost = clients.acknowledged();
            restore(way, round);
            Await.until("the writer goes on", () -> clients.acknowledged() > lost + WRITES);
            long written = clients.acknowledged();
            Await.until("the watcher follows", () -> clients.watched() >= written);

            assertEquals(List.of(), clients.faults());
            assertEquals(reloads + 1, clients.reloads());
            assertTrue(restoredNumber() >= promised, restoredNumber() + " lacks " + promised);
            cluster.requireEqualData("after restore " + round);
            cluster.members().forEach(ProcessMember::kill);
        }
    }

    /// @return the number of the newest put that the source of this way is known to hold
    private long loseTheCluster(Way way) throws IOException {
        ProcessMember first = cluster.member(1);
        if (!first.isLeader()) {
            cluster.leader().transferLeadershipTo(first);
        }
        awaitWrites();
        final long saved = clients.acknowledged();
        first.etcdctl().succeed("snapshot", "save", temp.resolve("saved.db"));
        savedRevision = first.revision();
        Await.pause(300); // a backup's moments are 100 ms apart
        savedAt = Instant.now();
        ProcessMember survivor = way == Way.RECOVER_FROM_BACKUP ? cluster.member(3) : first;
        if (survivor != first) {
            survivor.kill();
        }
        awaitWrites();
        final long backedUp = clients.acknowledged();
        long revision = first.revision();
        Await.until("the backup follows", () -> first.metric("kvd_backup_revision") >= revision);
        cluster.members().forEach(ProcessMember::kill);
        Files.move(survivor.directory(), temp.resolve("survivor"));
        // The restored clusters write to the original, so each round has the same source.
        ExternalCommand.of("cp", "-a", temp.resolve("backup"), temp.resolve("source")).succeed();
        return switch (way) {
            case SNAPSHOT, BACKUP_TO_TIME, BACKUP_TO_REVISION, BACKUP_TO_FILE -> saved;
            case BACKUP_END, RECOVER_FROM_BACKUP -> backedUp;
            case DATA_DIRECTORY, RECOVER -> clients.acknowledged();
        };
    }

    private void awaitWrites() throws IOException {
        long before = clients.acknowledged();
        Await.until("the writer writes", () -> clients.acknowledged() > before + WRITES);
    }

    private void restore(Way way, int round) throws IOException {
        for (ProcessMember member : cluster.members()) {
            ExternalCommand.of("rm", "-rf", member.directory()).succeed();
        }
        URI source = temp.resolve("source").toUri();
        Path file = temp.resolve(round + ".db");
        switch (way) {
            case SNAPSHOT -> restoreEach("snapshot", temp.resolve("saved.db"));
            case BACKUP_TO_TIME -> restoreEach("backup", source, "--to-time", savedAt);
            case BACKUP_TO_REVISION ->
                    restoreEach("backup", source, "--to-revision", savedRevision);
            case BACKUP_END -> restoreEach("backup", source, "--each-member");
            case BACKUP_TO_FILE -> {
                KVD.succeed("backup", "restore", source, "--to-time", savedAt,
                        "--snapshot-file", file);
                restoreEach("snapshot", file, "--bump-revision=0");
            }
            case DATA_DIRECTORY -> {
                KVD.succeed("snapshot", "save", file, "--data-dir", temp.resolve("survivor"));
                restoreEach("snapshot", file);
            }
            default -> recover(source);
        }
    }

    /// The third member is restored only when the other two have served for a while.
    private void restoreEach(String kind, Object... flags) throws IOException {
        ExternalCommand restore = KVD.with(kind, "restore", List.of(flags));
        for (ProcessMember member : cluster.members().subList(0, 2)) {
            restore.succeed(member.identityFlags());
            member.launch();
        }
        cluster.member(1).awaitReady();
        awaitWrites();
        restore.succeed(cluster.member(3).identityFlags());
        cluster.start();
    }

    private void recover(URI source) throws IOException {
        ProcessMember first = cluster.member(1);
        KVD.succeed("recover", "--from", temp.resolve("survivor"), "--with-backup", source,
                "--name", first.name(), "--data-dir", first.directory(),
                "--initial-advertise-peer-urls", first.peerUrl());
        first.start();
        for (ProcessMember other : cluster.members().subList(1, 3)) {
            other.start("--join", first.clientUrl()).process().awaitLine("serving client traffic");
            Await.until(other.name() + " votes", () -> !other.status().getIsLearner());
        }
    }

    /// The number in the key when the restored cluster began, before the writer went on.
    private long restoredNumber() {
        ProcessMember first = cluster.member(1);
        long bumped = first.rpc().unary("etcdserverpb.Maintenance/HashKV",
                HashKVRequest.getDefaultInstance(), HashKVResponse.getDefaultInstance())
                .getCompactRevision();
        return LastingClients.numberOf(first.rpc().range(RangeRequest.newBuilder()
                .setKey(LastingClients.KEY).setRevision(bumped)).getKvs(0));
    }
}
