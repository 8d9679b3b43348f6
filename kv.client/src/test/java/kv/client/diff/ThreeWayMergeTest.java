package kv.client.diff;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ThreeWayMergeTest {

    @Test
    void joinsChangesOfDifferentLines() {
        assertEquals(new ThreeWayMerge("A\nB\nd\ne\n", 0),
                ThreeWayMerge.of("a\nb\nc\nd\n", "A\nb\nc\nd\ne\n", "a\nB\nd\n"));
    }

    @Test
    void marksLinesThatBothHaveChanged() {
        assertEquals(new ThreeWayMerge("a\n<<<<<<< yours\nB\nc\n=======\nX\n>>>>>>> theirs\nd", 1),
                ThreeWayMerge.of("a\nb\nc\nd", "a\nB\nc\nd", "a\nX\nd"));
    }

    @Test
    void marksInsertionsAtTheSamePlace() {
        assertEquals(new ThreeWayMerge("a\n<<<<<<< yours\nb\n=======\nc\n>>>>>>> theirs", 1),
                ThreeWayMerge.of("a", "a\nb", "a\nc"));
    }

    @Test
    void keepsAChangeThatOneOrBothHaveMade() {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            String base = text(random);
            String changed = text(random);
            var expected = new ThreeWayMerge(changed, 0);
            assertEquals(expected, ThreeWayMerge.of(base, changed, base));
            assertEquals(expected, ThreeWayMerge.of(base, base, changed));
            assertEquals(expected, ThreeWayMerge.of(base, changed, changed));
            String other = text(random);
            assertEquals(ThreeWayMerge.of(base, changed, other).conflictCount(),
                    ThreeWayMerge.of(base, other, changed).conflictCount());
        }
    }

    private static String text(Random random) {
        return random.ints(random.nextInt(8), 0, 4).mapToObj(Integer::toString)
                .collect(Collectors.joining("\n"));
    }
}
