package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.simulation.plant.Bug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Shows that the checkers detect planted bugs, each within `kvd.bugs.seeds` seeds.
@Tag("long")
@Tag("planted")
@Execution(ExecutionMode.CONCURRENT)
class PlantedBugsTest {

    private static final int SEEDS = Integer.getInteger("kvd.bugs.seeds", 300);
    private static final String SEED_TABLE =
            "tests/kv.simulation/src/main/java/kv/simulation/plant/package-info.java";

    @ParameterizedTest
    @EnumSource(Bug.class)
    void isDetected(Bug bug) throws IOException {
        if (BugSearch.verdict(bug, documentedSeed(bug)).isEmpty()) {
            BugSearch search = BugSearch.of(bug, SEEDS);
            assertTrue(search.seed() > 0, search::toString);
        }
    }

    /// This seed saves the search, until a change of the simulation or the member moves it.
    private static long documentedSeed(Bug bug) throws IOException {
        Matcher row = Pattern.compile("`" + bug + "`[^|]*\\| (\\d+) ").matcher(
                Files.readString(Path.of(System.getProperty("kvd.root"), SEED_TABLE)));
        assertTrue(row.find(), "add " + bug + " to the table in " + SEED_TABLE);
        return Long.parseLong(row.group(1));
    }
}
