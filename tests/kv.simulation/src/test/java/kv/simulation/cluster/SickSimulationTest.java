package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import kv.simulation.plant.BuggyRemedies;
import kv.simulation.plant.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Simulated clusters whose disks stay slow or hang. `-Dkvd.seed=N` runs only one seed, and
/// `-Dkvd.steady.seeds=N` the seeds 1 to N. Five seeds in a row run each scenario once.
@Tag("seeds")
@Execution(ExecutionMode.CONCURRENT)
class SickSimulationTest {

    static LongStream seeds() {
        Long one = Long.getLong("kvd.seed");
        return one != null ? LongStream.of(one)
                : LongStream.rangeClosed(1, Long.getLong("kvd.steady.seeds", 5));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void healthyMembersPayABoundedPrice(long seed) {
        assertDoesNotThrow(() -> SickDiskSimulation.run(seed, PlantedBug.NONE));
    }

    @Test
    @Tag("long")
    @Tag("planted")
    void detectsALeaderThatLeavesForNoBetterDisk() {
        assertViolates("slow is not dead",
                () -> SickDiskSimulation.run(3, BuggyRemedies.leavesAnyStalledDisk()));
    }

    @Test
    @Tag("long")
    @Tag("planted")
    void detectsALogThatIsKeptForAHangingDisk() {
        assertViolates("a bounded log",
                () -> SickDiskSimulation.run(1, BuggyRemedies.keepsLogForAll()));
    }

    private static void assertViolates(String rule, Executable run) {
        String verdict = assertThrows(AssertionError.class, run).getMessage();
        assertTrue(verdict.startsWith(rule), verdict);
    }
}
