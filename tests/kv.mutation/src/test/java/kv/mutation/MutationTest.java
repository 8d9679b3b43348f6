package kv.mutation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that only accepted mutants survive. `-Dkvd.mutation.areas=raft,locks` selects areas, and
/// `-Dkvd.mutation.classes=Leader,Follower` some top-level classes of an area.
@Tag("long")
@Tag("mutation")
class MutationTest {

    private static final List<String> AREAS = listProperty("kvd.mutation.areas");
    private static final List<String> CLASSES = listProperty("kvd.mutation.classes");

    static List<String> areas() throws IOException {
        return AREAS.isEmpty() ? MutationArea.names() : AREAS;
    }

    @ParameterizedTest
    @MethodSource("areas")
    void onlyListedMutantsSurvive(String name) throws IOException, InterruptedException {
        MutationArea area = MutationArea.read(name);
        AcceptedSurvivors accepted = AcceptedSurvivors.read(area.survivorsFile());
        List<String> patterns = area.classes();
        if (!CLASSES.isEmpty()) {
            accepted = accepted.inClasses(CLASSES);
            patterns = CLASSES.stream().map(type -> "~.*\\." + type + "(\\$.*)?").toList();
        }
        List<Mutant> mutants = PitRunner.run(area, patterns);
        System.out.printf("%s: %d mutants made, %d killed, %d listed%n", name, mutants.size(),
                mutants.stream().filter(mutant -> !mutant.survived()).count(),
                accepted.keys().size());
        List<String> differences = accepted.differences(mutants);
        assertTrue(differences.isEmpty(), () -> "kill each survivor with a test, delete its code,"
                + " or list it with a reason in " + area.survivorsFile().getFileName()
                + "; remove the obsolete entries there:\n" + String.join("\n", differences) + "\n");
    }

    private static List<String> listProperty(String name) {
        String value = System.getProperty(name, "");
        return value.isEmpty() ? List.of() : List.of(value.split(","));
    }
}
