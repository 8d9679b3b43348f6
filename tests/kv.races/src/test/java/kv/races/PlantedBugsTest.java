package kv.races;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.stream.Stream;
import kv.races.fray.BuggySource;
import kv.races.fray.PlantedBug;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Notices in every build, without Fray, when a change of the product has outdated a planted bug.
class PlantedBugsTest {

    @ParameterizedTest
    @MethodSource("kv.races.Scenarios#selected")
    void eachScenarioHasBugsThatMatchTheSources(Class<?> scenario) {
        PlantedBug[] bugs = scenario.getAnnotationsByType(PlantedBug.class);

        assertNotEquals(0, bugs.length, "plant a bug, to show that the scenario can fail");
        assertAll(Stream.of(bugs).map(bug -> () -> BuggySource.of(bug)));
    }
}
