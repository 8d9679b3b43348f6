package kv.client.diff;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import kv.client.diff.Hunk.Kind;

/// A line-based three-way merge of two versions of a text. Where both have changed the same lines
/// in different ways, the result has both versions between Git's conflict markers. Immutable.
///
/// @param text the text with both changes
/// @param conflictCount the number of marked conflicts
public record ThreeWayMerge(String text, int conflictCount) {

    /// Replaces the lines from `start` to before `end` of the original text.
    private record Edit(boolean yours, int start, int end, List<String> lines) {
    }

    /// Joins two texts that were both made from `base`.
    public static ThreeWayMerge of(String base, String yours, String theirs) {
        List<String> original = lines(base);
        Deque<Edit> edits = new ArrayDeque<>(
                Stream.concat(edits(original, yours, true), edits(original, theirs, false))
                        .sorted(Comparator.comparing(Edit::start).thenComparing(Edit::end))
                        .toList());
        List<String> merged = new ArrayList<>();
        int conflicts = 0;
        int done = 0;
        while (!edits.isEmpty()) {
            List<Edit> group = takeOverlapping(edits);
            merged.addAll(original.subList(done, group.getFirst().start()));
            done = end(group);
            List<String> one = apply(original, group, true);
            List<String> other = apply(original, group, false);
            if (group.size() == 1 || one.equals(other)) {
                merged.addAll(group.getFirst().yours() ? one : other);
            } else {
                conflicts++;
                Stream.of(List.of("<<<<<<< yours"), one, List.of("======="), other,
                        List.of(">>>>>>> theirs")).forEach(merged::addAll);
            }
        }
        merged.addAll(original.subList(done, original.size()));
        return new ThreeWayMerge(String.join("\n", merged), conflicts);
    }

    private static List<String> lines(String text) {
        return List.of(text.split("\n", -1));
    }

    private static Stream<Edit> edits(List<String> original, String changed, boolean yours) {
        return LineDiff.of(original, lines(changed), 0).stream().map(hunk -> {
            List<String> added = hunk.lines().stream().filter(line -> line.kind() == Kind.ADDED)
                    .map(Hunk.Line::text).toList();
            int start = hunk.fromStart() - 1;
            return new Edit(yours, start, start + hunk.lines().size() - added.size(), added);
        });
    }

    /// Takes the next group of overlapping edits. Edits that start at the same line overlap too,
    /// because the order of two insertions is unknown.
    private static List<Edit> takeOverlapping(Deque<Edit> edits) {
        List<Edit> group = new ArrayList<>(List.of(edits.remove()));
        while (!edits.isEmpty() && (edits.element().start() < end(group)
                || edits.element().start() == group.getFirst().start())) {
            group.add(edits.remove());
        }
        return group;
    }

    private static int end(List<Edit> group) {
        return group.stream().mapToInt(Edit::end).max().orElseThrow();
    }

    /// The lines that a group of edits covers, with only one side's edits applied.
    private static List<String> apply(List<String> original, List<Edit> group, boolean yours) {
        List<String> lines = new ArrayList<>();
        int done = group.getFirst().start();
        for (Edit edit : group) {
            if (edit.yours() == yours) {
                lines.addAll(original.subList(done, edit.start()));
                lines.addAll(edit.lines());
                done = edit.end();
            }
        }
        lines.addAll(original.subList(done, end(group)));
        return lines;
    }
}
