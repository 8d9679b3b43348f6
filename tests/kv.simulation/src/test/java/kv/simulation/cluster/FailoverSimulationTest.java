package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import kv.simulation.plant.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Simulated clusters whose only fault is that leaders crash. No write may fail at another member,
/// and none may be applied twice. The seeds are those of [SickSimulationTest].
@Tag("seeds")
@Execution(ExecutionMode.CONCURRENT)
class FailoverSimulationTest {

    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int CRASHES = 4;

    static LongStream seeds() {
        return SickSimulationTest.seeds();
    }

    private static SteadyCluster start(long seed) {
        var steady = new SteadyCluster(seed, PlantedBug.NONE, SteadyCluster.LARGE_SEGMENT_BYTES);
        steady.cluster().machines().forEach(machine ->
                steady.disks().slowDown(machine.id(), steady.world().random().nextLong(10 * MS)));
        return steady;
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theEndOfTheLeadersProcessCostsOneShortElection(long seed) {
        SteadyCluster steady = start(seed);
        steady.play(() -> {
            for (int i = 0; i < CRASHES; i++) {
                long term = steady.term();
                Machine leader = steady.leader();
                leader.crash("is killed");
                steady.cluster().network().processEnded(leader.number());
                steady.run(500 * MS, () -> requireReportedLeaders(steady));
                assertEquals(term + 1, steady.term());
                steady.restart(leader);
                steady.run(500 * MS + steady.world().random().nextLong(100 * MS), () -> { });
            }
        });
        steady.clients().forEach(client ->
                assertTrue(client.slowestNs() < 300 * MS, () -> client.slowestNs() + " ns"));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theWritesThatASilentLeaderHasSwallowedAreRepeated(long seed) {
        SteadyCluster steady = start(seed);
        Machine leader = steady.leader();
        steady.play(() -> {
            steady.clients().get(leader.number()).excuse();
            leader.pause(10_000 * MS);
            steady.run(8_000 * MS, () -> { });
        });
        for (SteadyClient client : steady.healthy()) {
            assertTrue(client.machine().running().member().loops().raft().state()
                    .proposalsRepeated() > 0);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aMinorityThatIsRefusedDeposesNoLeader(long seed) {
        SteadyCluster steady = start(seed);
        long term = steady.term();
        int leader = steady.leader().number();
        steady.play(() -> {
            steady.cluster().machines().stream().filter(machine -> machine.number() != leader)
                    .limit(steady.cluster().machines().size() / 2)
                    .forEach(other -> steady.cluster().network().refuse(other.number(), leader));
            steady.run(1_000 * MS, () -> requireReportedLeaders(steady));
        });
        assertEquals(term, steady.term());
    }

    /// Requires that each member reports a leader. Otherwise it would refuse calls that require
    /// one.
    private static void requireReportedLeaders(SteadyCluster steady) {
        for (Machine machine : steady.cluster().up()) {
            assertTrue(machine.running().member().loops().reportedView().hasLeader());
        }
    }
}
