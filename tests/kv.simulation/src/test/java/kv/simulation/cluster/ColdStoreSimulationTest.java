package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import kv.member.InternalLimits;
import kv.simulation.checker.Report;
import kv.simulation.plant.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The usual faults and checkers, with members whose values leave the memory at once. As in a large
/// store, gets and the previous values of live watchers then come from the disk.
@Tag("seeds")
class ColdStoreSimulationTest {

    private static final PlantedBug EARLY_COMMITS = new PlantedBug() {
        @Override
        public List<String> flags() {
            return List.of("--backend-batch-interval=2ms");
        }
    };

    static LongStream seeds() {
        return LongStream.rangeClosed(0, Long.getLong("kvd.cluster.seeds", 10) / 10);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void watchersGetEachEventWithItsPreviousValue(long seed) {
        Settings settings = new Settings(
                3, 30, 2, false, () -> EARLY_COMMITS, List.of(), false, false, false, 0);
        Report report = new Simulation(seed, settings, drawn -> new InternalLimits(
                drawn.segmentBytes(), drawn.tailBytes(), drawn.backlogBytes(), 0, 1 << 20,
                drawn.unsavedBytes(), drawn.consensus())).run();

        assertTrue(report.watched() > 0, report::toString);
    }
}
