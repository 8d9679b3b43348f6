package kv.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptedSurvivorsTest {

    private final AcceptedSurvivors accepted = AcceptedSurvivors.parse(List.of("# why", "a", "b"));

    @Test
    void reportsUnlistedMutantsThatSurviveOrAreNotReached() {
        assertEquals(List.of("SURVIVED A.java:1  c", "NO_COVERAGE A.java:1  d"),
                accepted.differences(List.of(mutant("a", "SURVIVED"), mutant("b", "NO_COVERAGE"),
                        mutant("c", "SURVIVED"), mutant("d", "NO_COVERAGE"),
                        mutant("e", "KILLED"), mutant("f", "TIMED_OUT"))));
    }

    @Test
    void reportsEntriesWhoseMutantIsKilledOrGone() {
        assertEquals(List.of("OBSOLETE  a", "OBSOLETE  b"),
                accepted.differences(List.of(mutant("a", "KILLED"))));
    }

    @Test
    void keepsAnEntryWhoseMutantTimesOut() {
        assertEquals(List.of(),
                accepted.differences(List.of(mutant("a", "TIMED_OUT"), mutant("b", "SURVIVED"))));
    }

    @Test
    void refusesAnEntryWithoutAReason() {
        assertThrows(IllegalArgumentException.class,
                () -> AcceptedSurvivors.parse(List.of("# why", "a", "", "b")));
    }

    private static Mutant mutant(String key, String status) {
        return new Mutant(key, "A.java:1", status);
    }
}
