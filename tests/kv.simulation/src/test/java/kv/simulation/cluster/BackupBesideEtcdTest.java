package kv.simulation.cluster;

import static kv.simulation.cluster.ClusterBesideEtcd.backupOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.simulation.backup.RestoreOperator;
import kv.simulation.backup.RestoreOperator.RestoreResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Replicas write the backup while etcd leads. The real command restores it, and the result is
/// compared with the model.
class BackupBesideEtcdTest {

    @TempDir
    Path temp;

    private ClusterBesideEtcd cluster;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("kvd.backup.seeds", 8));
    }

    private Machine startOneReplica(String... flags) {
        cluster = new ClusterBesideEtcd(1, flags);
        cluster.join(cluster.first);
        cluster.putAndAwaitBackup();
        return cluster.first;
    }

    private List<BackupHistory> histories() throws IOException {
        return new BackupArchive(cluster.site.stored()).histories();
    }

    private RestoreResult restore(String... flags) {
        return new RestoreOperator(cluster.site, temp)
                .restore(cluster.site.stored().objects(), Optional.empty(), flags);
    }

    private RestoreResult restoreTo(long timeMs) {
        return restore("--to-time", Instant.ofEpochMilli(timeMs).toString());
    }

    private static void assertRevision(long expected, RestoreResult result) {
        assertEquals(Optional.of(expected),
                result.state().map(RestoreOperator.RestoredState::revision), result::errorOutput);
    }

    private void assertOneWholeHistory() throws IOException {
        cluster.putAndAwaitBackup();
        assertEquals(1, histories().size());
        assertRevision(cluster.revision(), restore());
    }

    @Test
    void restoresATimeBetweenTwoWritesAcrossAnElection() throws IOException {
        Machine replica = startOneReplica();
        cluster.runFor(10);
        final long timeMs = replica.unixMs();
        final long revision = cluster.revision();
        cluster.runFor(1);
        cluster.put();
        cluster.leader().crash("loses power");

        assertOneWholeHistory();
        assertRevision(revision, restoreTo(timeMs));
    }

    /// With an even seed, the replicas never reach each other.
    @ParameterizedTest
    @MethodSource("seeds")
    void simultaneousStartsLeaveOneHistory(long seed) throws IOException {
        cluster = new ClusterBesideEtcd(seed);
        boolean apart = seed % 2 == 0;
        cluster.cut(cluster.first, cluster.second, apart);
        cluster.join(cluster.first, cluster.second);
        cluster.runFor(20);

        assertOneWholeHistory();
        assertEquals(apart ? 2 : 1, cluster.writers().size());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aNewReplicaTakesOverOnlyFromAWriterThatIsLost(long seed) throws IOException {
        cluster = new ClusterBesideEtcd(seed);
        cluster.join(cluster.first);
        cluster.putAndAwaitBackup();
        cluster.join(cluster.second);
        cluster.runFor(15);
        assertEquals(List.of(cluster.first), cluster.writers());

        if (seed % 2 == 0) {
            cluster.first.crash("loses power");
        } else {
            cluster.cutOff(cluster.first, true);
        }

        cluster.await("the second writes", () -> cluster.writers().equals(List.of(cluster.second)));
        assertOneWholeHistory();
    }

    @Test
    void theHistoryOfAReplacedReplicaExpires() throws IOException {
        Machine lost = startOneReplica("--backup-retention=10s", "--backup-snapshot-interval=5s");
        cluster.remove(lost);
        cluster.truncateLogs();
        cluster.join(cluster.second);
        cluster.putAndAwaitBackup();
        assertEquals(2, histories().size());
        assertRevision(cluster.revision(), restore());

        cluster.second.setDate(TimeUnit.MINUTES.toMillis(61));
        cluster.runFor(20);

        assertOneWholeHistory();
    }

    @Test
    void aCutOffHourDoesNotLookIdle() {
        Machine replica = startOneReplica("--snapshot-catchup-entries=1000");
        cluster.cutOff(replica, true);
        cluster.put();
        cluster.runFor(10);
        final long timeMs = replica.unixMs();
        replica.setDate(TimeUnit.HOURS.toMillis(1));
        cluster.runFor(5);
        assertTrue(backupOf(replica).ageMs() > TimeUnit.HOURS.toMillis(1));
        assertTrue(backupOf(replica).follower().unconfirmed());
        assertTrue(restoreTo(timeMs).errorOutput().contains("so it cannot show what was written"));

        cluster.cutOff(replica, false);
        cluster.putAndAwaitBackup();

        assertTrue(restoreTo(timeMs).errorOutput().contains("are not known"));
        assertRevision(cluster.revision(), restore());
    }

    @Test
    void aSnapshotFromTheLeaderIsReportedAsAGap() throws IOException {
        Machine replica = startOneReplica();
        assertEquals(0, backupOf(replica).follower().gapEndMs());
        cluster.cutOff(replica, true);
        cluster.truncateLogs();
        final long timeMs = replica.unixMs();
        cluster.cutOff(replica, false);

        cluster.await("an idle cluster is backed up again",
                () -> backupOf(replica).revision() == cluster.revision());

        assertEquals(2, histories().size());
        assertTrue(backupOf(replica).follower().gapEndMs() > timeMs);
        assertTrue(restoreTo(timeMs).errorOutput().contains("the backup has a gap"));
        assertRevision(cluster.revision(), restore());
    }

    @Test
    void leavesAHistoryToWhichACopyOfTheClusterHasWritten() throws IOException {
        Machine replica = startOneReplica();
        cluster.putAndAwaitBackup();
        BackupPiece own = histories().getFirst().logs().getLast();
        cluster.putAndAwaitBackup();
        var foreign = new BackupPiece(own.historyId(), own.kind(), own.firstIndex(),
                own.lastIndex(), own.revision(), own.timeMs(), own.fingerprint() + 1);
        cluster.site.stored().objects().put(foreign.name(), new byte[0]);

        replica.running().backup().orElseThrow().requestSnapshot();
        cluster.runFor(30);

        assertEquals(2, histories().size());
        assertEquals(1, histories().getLast().snapshots().size());
    }

    @Test
    void noFollowerWritesUnderAKvdLeader() {
        startOneReplica();

        cluster.unmaskLeader();
        cluster.runFor(10);

        assertEquals(List.of(), cluster.writers());
    }
}
