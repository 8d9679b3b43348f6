package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.simulation.plant.Bug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that the checkers detect planted bugs. Bugs that need many seeds are only tested in the
/// long profile, which sets `kvd.bugs.seeds`.
@Tag("long")
class PlantedBugsTest {

    private static final Integer SEEDS = Integer.getInteger("kvd.bugs.seeds");
    private static final int FEW_SEEDS = 40;
    private static final String SEED_TABLE =
            "tests/kv.simulation/src/main/java/kv/simulation/plant/package-info.java";
    private static final Set<Bug> SLOW =
            EnumSet.of(Bug.SEND_BEFORE_SYNC, Bug.STALE_LEADER_REVOKES);

    static Stream<Bug> bugs() {
        return Arrays.stream(Bug.values())
                .filter(bug -> SEEDS != null || !SLOW.contains(bug));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void isDetected(Bug bug) throws IOException {
        if (BugSearch.verdict(bug, documentedSeed(bug)).isEmpty()) {
            BugSearch search = BugSearch.of(bug, SEEDS != null ? SEEDS : FEW_SEEDS);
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
