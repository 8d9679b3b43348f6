package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import kv.simulation.checker.Report;
import kv.simulation.checker.Rights;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Simulated clusters of three, five and seven members with injected faults. `-Dkvd.seed=N` runs
/// only one seed, `-Dkvd.cluster.seeds=N` the seeds 1 to N.
@Tag("seeds")
@Execution(ExecutionMode.CONCURRENT)
class ClusterSimulationTest {

    static LongStream seeds() {
        Long one = Long.getLong("kvd.seed");
        return one != null ? LongStream.of(one)
                : LongStream.rangeClosed(1, Long.getLong("kvd.cluster.seeds", 10));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void isConsistentDuringFaultsAndConvergesAfterwards(long seed) {
        Report report = Simulation.run(seed, Settings.of(seed));

        assertTrue(report.entries() > 0 && report.answers() > 0 && report.watched() > 0,
                report::toString);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 8})
    void aSoleVoterKeepsTheTimeOfLeasesWhileItsThreadIsHeld(long seed) {
        Settings settings = Settings.of(seed).alone().withFaults(
                List.of(FaultInjector.Kind.SLOW_APPLY, FaultInjector.Kind.SLOW_SYNCS));

        assertTrue(Simulation.run(seed, settings).expired() > 0);
    }

    /// Fails if a start trusts the part of its log that the killed process has not synced.
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {2, 4})
    void aPowerLossAfterAKillLosesNothingAcknowledged(long seed) {
        Settings settings = Settings.of(seed).withSeconds(20).withFaults(
                Collections.nCopies(10, FaultInjector.Kind.KILL_THEN_POWER_LOSS));

        assertTrue(Simulation.run(seed, settings).answers() > 0);
    }

    /// A tenth as many as without replicas. Seed 3 comes first, because its run is short.
    private static LongStream replicaSeeds() {
        return LongStream.iterate(3, seed -> seed + 1)
                .limit(Math.max(1, Long.getLong("kvd.cluster.seeds", 10) / 10));
    }

    @Test
    void replicasServeClientsUnderTheSameRules() {
        long reads = replicaSeeds().map(seed -> {
            var simulation = new Simulation(seed, Settings.of(seed).withReplicas(2));
            assertDoesNotThrow(() -> simulation.run(), "seed " + seed + " with replicas");
            return simulation.replicaReads();
        }).sum();

        assertTrue(reads > 0);
    }

    @Test
    void aSeedReproducesItsRun() {
        Settings settings = Settings.of(3).withSeconds(10);
        Report report = Simulation.run(3, settings);

        assertEquals(report, Simulation.run(3, settings));
        assertNotEquals(report, Simulation.run(4, settings));
        assertTrue(report.grants() > 0, "its clients take the lock");
    }

    /// A bit is flipped in the log of one member. It must stop with a helpful message, and another
    /// member replaces it.
    @Test
    void aMemberWithACorruptLogIsReplaced() {
        Settings settings = Settings.of(9).withFaults(List.of(FaultInjector.Kind.LOG_CORRUPTION));

        assertTrue(Simulation.run(9, settings).corrupted() > 0);
    }

    @Test
    void aRunWithUsersSwitchesThemOnAndOffAndRefusesWrites() {
        Rights.Counts counts = Simulation.run(15, Settings.of(15).withSeconds(20)).rights();
        assertTrue(counts.switches() > 1 && counts.allowed() > 0 && counts.refused() > 0,
                counts::toString);
    }
}
