package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kv.simulation.backup.BackupSite;
import kv.simulation.backup.WithdrawalChecker;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.World;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests restores after member m0, whose state differs from that of the other members, has written
/// to the cluster's backup.
@Tag("long")
class ContradictedBackupTest {

    private static final String ALLOW_WITHDRAWN = "--allow-withdrawn";
    private static final String OFTEN = "1s";
    private static final String NEVER = "1h";

    @TempDir
    Path temp;

    private DifferingCluster cluster;
    private BackupSite site;
    private WithdrawalChecker restores;

    static LongStream seeds() {
        Long seed = Long.getLong("kvd.seed");
        return seed != null ? LongStream.of(seed) : LongStream.rangeClosed(1, 10);
    }

    private void start(World world, int members, String interval, String... flags) {
        cluster = new DifferingCluster(world, members, () -> PlantedBug.NONE, interval,
                Stream.concat(Stream.of("--backup-url=simulated:/", "--backup-max-lag=1s"),
                        Stream.of(flags)).toList());
        site = cluster.cluster().generation().orElseThrow().site();
        restores = new WithdrawalChecker(site, temp);
    }

    /// Starts the cluster, and lets m1 and then m0 store a backup snapshot. No further snapshot is
    /// due for a day.
    private void startWithWrongSnapshot(String interval) {
        start(World.of(1), 3, interval);
        site.failures().allowFaults(false);
        synchronizeClocks();
        storeSnapshot(1);
        storeSnapshot(0);
        assertTrue(restores.isEndWrong(), "a difference that nobody has detected is restored");
    }

    /// Sets all clocks to the same date. Otherwise a new leader may begin a backup history, and
    /// store a snapshot for that reason.
    private void synchronizeClocks() {
        List<Machine> all = cluster.cluster().machines();
        long latestMs = all.stream().mapToLong(Machine::unixMs).max().orElseThrow();
        all.forEach(machine -> machine.setDate(latestMs - machine.unixMs()));
    }

    private void storeSnapshot(int member) {
        cluster.moveLeaderTo(member);
        cluster.put();
        awaitBackup();
        cluster.machine(member).running().backup().orElseThrow().requestSnapshot();
        cluster.runFor(3);
    }

    private long revision() {
        return cluster.cluster().checkers().committedLog().model().revision();
    }

    private void awaitBackup() {
        cluster.await("backup", () -> cluster.cluster().up().stream().anyMatch(machine ->
                machine.running().backup().orElseThrow().metrics().revision() == revision()));
    }

    private void contradict() {
        cluster.compact();
        cluster.await("verdict", () -> cluster.member(0).quarantine().isContradicted());
    }

    private void assertOnlyRightData() {
        cluster.put();
        cluster.runFor(8);
        awaitBackup();
        restores.requireOnlyRightData(revision());
    }

    private long count(String suffix) {
        return site.stored().objects().keySet().stream().filter(name -> name.endsWith(suffix))
                .count();
    }

    /// The backup target fails, leaders change, old snapshots expire, and m0 may crash for good
    /// after it was contradicted.
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noRestoreReturnsContradictedData(long seed) {
        World world = World.of(seed);
        SplittableRandom random = world.random().split();
        int members = random.nextInt(3) == 0 ? 5 : 3;
        start(world, members, OFTEN, "--backup-snapshot-interval=6s",
                random.nextBoolean() ? "--backup-retention=15s" : "--backup-retention=1h");
        if (random.nextBoolean()) {
            synchronizeClocks();
        }
        for (int terms = 2 + random.nextInt(3); terms > 0; terms--) {
            cluster.moveLeaderTo(random.nextBoolean() ? 0 : random.nextInt(members));
            cluster.put();
            cluster.runFor(random.nextInt(12));
        }
        contradict();
        cluster.runFor(2);
        if (random.nextBoolean()) {
            cluster.machine(0).crash("loses power");
        }
        for (int terms = random.nextInt(3); terms > 0; terms--) {
            cluster.moveLeaderTo(1 + random.nextInt(members - 1));
            cluster.put();
            cluster.runFor(random.nextInt(12));
        }
        site.failures().allowFaults(false);
        assertOnlyRightData();
    }

    @Test
    void theNextLeaderWithdrawsAndStoresASnapshotAtOnce() {
        startWithWrongSnapshot(OFTEN);
        long snapshots = count(".db.lz4");
        contradict();
        assertOnlyRightData();
        assertEquals(snapshots + 1, count(".db.lz4"));
        assertTrue(restores.countWrongMoments(ALLOW_WITHDRAWN) > 0);
    }

    @Test
    void aLeaderInOfficeWithdrawsWithoutWaitingForItsNextRound() {
        startWithWrongSnapshot(OFTEN);
        cluster.moveLeaderTo(1);
        cluster.runFor(3);
        contradict();
        assertOnlyRightData();
    }

    @Test
    void aNewLeaderJudgesAMemberThatHasNotComparedItself() {
        startWithWrongSnapshot(NEVER);
        cluster.compact();
        cluster.moveLeaderTo(1);
        assertOnlyRightData();
        assertFalse(cluster.member(0).quarantine().isContradicted());
    }

    @Test
    void aLaterLeaderRemembersTheVerdictOnAMemberThatIsGone() {
        startWithWrongSnapshot(OFTEN);
        cluster.moveLeaderTo(1);
        site.failures().refuseWrites();
        contradict();
        cluster.runFor(2);
        cluster.machine(0).crash("loses power");
        cluster.moveLeaderTo(2);
        cluster.runFor(2);
        assertEquals(0, count(".withdrawn"));
        site.failures().allowFaults(false);
        assertOnlyRightData();
    }

    @Test
    void aRestartedLeaderLearnsTheVerdictFromTheMember() {
        startWithWrongSnapshot(OFTEN);
        site.failures().refuseWrites();
        contradict();
        for (int member : List.of(1, 2)) {
            cluster.machine(member).crash("loses power");
            cluster.machine(member).start();
            cluster.awaitAllApplied();
        }
        cluster.moveLeaderTo(1);
        assertEquals(0, count(".withdrawn"));
        site.failures().allowFaults(false);
        assertOnlyRightData();
    }

    @Test
    void theSnapshotOfARemovedMemberIsNotLeftAsTheNewest() {
        startWithWrongSnapshot(NEVER);
        cluster.machine(0).crash("loses power");
        cluster.remove(0);
        cluster.moveLeaderTo(1);
        cluster.runFor(5);
        cluster.moveLeaderTo(2);
        cluster.runFor(5);
        assertFalse(restores.isEndWrong());
        assertEquals(0, count(".withdrawn"), "nobody has seen a verdict");
    }

    /// No member but m0 has ever known that m0 was contradicted.
    @Test
    void aHealedMemberWithdrawsItsOldSnapshotsAndWritesUsableOnes() {
        startWithWrongSnapshot(NEVER);
        cluster.moveLeaderTo(1);
        cluster.runFor(3);
        cluster.compact();
        cluster.member(0).quarantine().admits(cluster.machine(1).id());
        cluster.runFor(2);
        assertTrue(cluster.member(0).quarantine().isContradicted());
        cluster.machine(0).crash("loses power");
        cluster.truncateLogs();
        cluster.machine(0).start();
        cluster.awaitAllApplied();
        cluster.await("end of the verdict", () -> !cluster.member(0).quarantine().isContradicted());
        assertEquals(0, count(".withdrawn"));
        final long snapshots = count(".db.lz4");
        cluster.moveLeaderTo(0);
        assertOnlyRightData();
        assertEquals(snapshots + 1, count(".db.lz4"));
    }

    @Test
    void trustReinstatesTheSnapshotsAndMakesThatMemberTheSourceOfTheEnd() {
        startWithWrongSnapshot(OFTEN);
        contradict();
        assertOnlyRightData();
        cluster.member(0).quarantine().trust();
        cluster.runFor(5);
        assertEquals(0, count(".withdrawn"));
        assertFalse(restores.isEndWrong());
        cluster.moveLeaderTo(0);
        cluster.runFor(5);
        assertTrue(restores.isEndWrong());
    }
}
