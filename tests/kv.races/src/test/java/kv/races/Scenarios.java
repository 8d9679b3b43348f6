package kv.races;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kv.races.fray.PlantedBug;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.provider.Arguments;

/// Finds the scenarios by the names of their files, so that no list can leave a scenario out.
final class Scenarios {

    private static final Path FOLDER = Path.of(System.getProperty("kvd.root"),
            "tests/kv.races/src/test/java/kv/races/scenario");
    private static final String SUFFIX = "Scenario";

    private Scenarios() {
    }

    /// The scenarios that the property `kvd.races` names, or else all.
    static List<Class<?>> selected() throws IOException, ClassNotFoundException {
        String names = System.getProperty("kvd.races", "");
        List<Class<?>> scenarios = new ArrayList<>();
        for (String name : names.isEmpty() ? allNames() : List.of(names.split(","))) {
            scenarios.add(Class.forName("kv.races.scenario." + name + SUFFIX));
        }
        return scenarios;
    }

    /// The pairs of a selected scenario and one of its bugs.
    static Stream<Arguments> plantedBugs() throws IOException, ClassNotFoundException {
        return selected().stream().flatMap(
                scenario -> Stream.of(scenario.getAnnotationsByType(PlantedBug.class))
                        .map(bug -> Arguments.of(scenario, Named.of(bug.name(), bug))));
    }

    static String name(Class<?> scenario) {
        return scenario.getSimpleName().replace(SUFFIX, "");
    }

    private static List<String> allNames() throws IOException {
        String ending = SUFFIX + ".java";
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ending))
                    .map(name -> name.replace(ending, "")).sorted().toList();
        }
    }
}
