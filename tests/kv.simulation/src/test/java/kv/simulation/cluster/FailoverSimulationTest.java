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

    private static final long NS_PER_MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int CRASH_COUNT = 4;

    static LongStream seeds() {
        return SickSimulationTest.seeds();
    }

    private static SteadyCluster start(long seed) {
        var steady = new SteadyCluster(seed, PlantedBug.NONE, SteadyCluster.LARGE_SEGMENT_BYTES);
        steady.cluster().machines().forEach(machine -> steady.disks().slowDown(
                machine.id(), steady.world().random().nextLong(10 * NS_PER_MS)));
        return steady;
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theEndOfTheLeadersProcessCostsOneShortElection(long seed) {
        SteadyCluster steady = start(seed);
        steady.runScenario(() -> {
            for (int i = 0; i < CRASH_COUNT; i++) {
                long term = steady.term();
                Machine leader = steady.leader();
                leader.crash("is killed");
                steady.cluster().network().processEnded(leader.number());
                steady.runFor(500 * NS_PER_MS, () -> requireReportedLeaders(steady));
                assertEquals(term + 1, steady.term());
                steady.restart(leader);
                steady.runFor(500 * NS_PER_MS + steady.world().random().nextLong(100 * NS_PER_MS),
                        () -> { });
            }
        });
        steady.clients().forEach(client -> assertTrue(
                client.maxLatencyNs() < 300 * NS_PER_MS, () -> client.maxLatencyNs() + " ns"));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theWritesThatASilentLeaderHasSwallowedAreRepeated(long seed) {
        SteadyCluster steady = start(seed);
        Machine leader = steady.leader();
        steady.runScenario(() -> {
            steady.clients().get(leader.number()).allowFailures();
            leader.pause(10_000 * NS_PER_MS);
            steady.runFor(8_000 * NS_PER_MS, () -> { });
        });
        for (SteadyClient client : steady.healthyClients()) {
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
        steady.runScenario(() -> {
            steady.cluster().machines().stream().filter(machine -> machine.number() != leader)
                    .limit(steady.cluster().machines().size() / 2)
                    .forEach(other -> steady.cluster().network().refuse(other.number(), leader));
            steady.runFor(1_000 * NS_PER_MS, () -> requireReportedLeaders(steady));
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
