package kv.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kv.races.fray.BuggySource;
import kv.races.fray.Explorer;
import kv.races.fray.FrayRuntime;
import kv.races.fray.Outcome;
import kv.races.fray.PlantedBug;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Explores each scenario on the production code, and again with each of its planted bugs.
/// `-Dkvd.races=Pins,Index` selects scenarios, `-Dkvd.seed=N` other schedules, and
/// `-Dkvd.races.factor=N` multiplies the number of schedules.
@Tag("long")
@Tag("races")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64",
        disabledReason = "the POM names Fray's native agent only for Linux on x86-64")
class RacesTest {

    private static final long SEED = Long.getLong("kvd.seed", 1);
    private static final int FACTOR = Integer.getInteger("kvd.races.factor", 1);

    private static FrayRuntime fray;

    @BeforeAll
    static void linkRuntime(@TempDir Path folder) throws IOException, InterruptedException {
        fray = FrayRuntime.link(folder);
    }

    @ParameterizedTest
    @MethodSource("kv.races.Scenarios#selected")
    void noScheduleFails(Class<?> scenario) throws IOException, InterruptedException {
        Outcome outcome = fray.explore(scenario, SEED, FACTOR, List.of());

        assertEquals(0, outcome.status(), () -> describe(scenario, outcome));
        System.out.println(Scenarios.name(scenario) + ": " + outcome.lastLine());
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("kv.races.Scenarios#plantedBugs")
    void findsPlantedBug(Class<?> scenario, PlantedBug bug, @TempDir Path classes)
            throws IOException, InterruptedException {
        BuggySource.of(bug).compileTo(classes);

        Outcome outcome = fray.explore(scenario, SEED, FACTOR, List.of(classes));

        assertEquals(Explorer.FAILED_SCHEDULE, outcome.status(),
                () -> "missed the bug: " + bug.name() + "; " + describe(scenario, outcome));
        System.out.println(
                Scenarios.name(scenario) + ", " + bug.name() + ": " + outcome.lastLine());
    }

    /// The command comes first, because the summary of a CI run shortens the message.
    private static String describe(Class<?> scenario, Outcome outcome) {
        return """
                repeat with: mvn test -pl tests/kv.races -am -Dtest=RacesTest \
                -Dsurefire.failIfNoSpecifiedTests=false -Dkvd.test.excluded= \
                -Dkvd.races=%s -Dkvd.seed=%d -Dkvd.races.factor=%d
                %s""".formatted(Scenarios.name(scenario), SEED, FACTOR, outcome.output());
    }
}
