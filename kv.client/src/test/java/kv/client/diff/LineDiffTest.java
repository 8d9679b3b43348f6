package kv.client.diff;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.client.diff.Hunk.Kind;
import org.junit.jupiter.api.Test;

class LineDiffTest {

    private static List<String> text(List<Hunk> hunks) {
        return hunks.stream().flatMap(hunk -> Stream.concat(Stream.of(hunk.title()),
                hunk.lines().stream().map(Object::toString))).toList();
    }

    @Test
    void showsDifferencesLikeDiff() {
        List<String> from = IntStream.rangeClosed(1, 30).mapToObj(Integer::toString).toList();
        List<String> to = new ArrayList<>(from);
        to.set(9, "ten");
        to.remove(27);
        to.add(0, "zero");
        assertEquals(List.of("@@ -1 +1,2 @@", "+zero", " 1",
                "@@ -9,3 +10,3 @@", " 9", "-10", "+ten", " 11",
                "@@ -27,3 +28,2 @@", " 27", "-28", " 29"), text(LineDiff.of(from, to, 1)));
        assertEquals(List.of("@@ -0,0 +1 @@", "+a"), text(LineDiff.of(List.of(), List.of("a"), 3)));
        assertEquals(List.of(), LineDiff.of(from, from, 3));
    }

    /// The lines of each kind must be the compared texts, with as many equal lines as possible.
    @Test
    void findsTheFewestDifferences() {
        Random random = new Random(17);
        for (int round = 0; round < 2_000; round++) {
            List<String> from = lines(random);
            List<String> to = lines(random);
            List<Hunk> hunks = LineDiff.of(from, to, 100);
            if (from.equals(to)) {
                assertEquals(List.of(), hunks);
                continue;
            }
            assertEquals(1, hunks.size());
            assertEquals(from, without(Kind.ADDED, hunks.getFirst()));
            assertEquals(to, without(Kind.REMOVED, hunks.getFirst()));
            assertEquals(longestCommon(from, to), hunks.getFirst().lines().stream()
                    .filter(line -> line.kind() == Kind.SAME).count(), from + " " + to);
        }
    }

    private static List<String> lines(Random random) {
        return random.ints(random.nextInt(12), 0, 3).mapToObj(Integer::toString).toList();
    }

    private static List<String> without(Kind kind, Hunk hunk) {
        return hunk.lines().stream().filter(line -> line.kind() != kind)
                .map(Hunk.Line::text).toList();
    }

    private static int longestCommon(List<String> from, List<String> to) {
        int[][] length = new int[from.size() + 1][to.size() + 1];
        for (int i = 1; i <= from.size(); i++) {
            for (int j = 1; j <= to.size(); j++) {
                length[i][j] = from.get(i - 1).equals(to.get(j - 1)) ? length[i - 1][j - 1] + 1
                        : Math.max(length[i - 1][j], length[i][j - 1]);
            }
        }
        return length[from.size()][to.size()];
    }

    @Test
    void findsAnInsertionOfVeryManyLines() {
        List<String> to = Stream.of(List.of("a", "b"), Collections.nCopies(5_000, "new"),
                List.of("c", "d")).flatMap(List::stream).toList();
        assertEquals(List.of("@@ -2,2 +2,5002 @@"),
                LineDiff.of(List.of("a", "b", "c", "d"), to, 1).stream().map(Hunk::title).toList());
    }

    @Test
    void treatsVeryDifferentTextsAsReplaced() {
        List<String> from = IntStream.range(0, 50_000).mapToObj(i -> "a" + i).toList();
        List<String> to = IntStream.range(0, 50_000).mapToObj(i -> "b" + i).toList();
        assertEquals(100_000, LineDiff.of(from, to, 3).getFirst().lines().size());
    }
}
