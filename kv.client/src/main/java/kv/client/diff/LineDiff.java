package kv.client.diff;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.DeltaType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import kv.client.diff.Hunk.Kind;
import kv.client.diff.Hunk.Line;

/// Finds the lines that differ between two texts. Texts with very many differences are treated as
/// completely different in between, so that time and memory stay small.
public final class LineDiff {

    private static final int MAX_EDITS = 1_000;
    private static final DiffAlgorithmListener EDIT_LIMIT = new DiffAlgorithmListener() {
        @Override
        public void diffStart() {
            // nothing to prepare
        }

        @Override
        public void diffStep(int edits, int most) {
            if (edits > MAX_EDITS) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffEnd() {
            // nothing to release
        }
    };

    private LineDiff() {
    }

    /// Compares two texts.
    ///
    /// @param context number of equal lines before and after each difference
    /// @return the different parts; empty if the texts are equal
    public static List<Hunk> of(List<String> from, List<String> to, int context) {
        List<Change> changes = changes(from, to);
        List<Hunk> hunks = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= changes.size(); next++) {
            if (next == changes.size() || changes.get(next).startOriginal
                    - changes.get(next - 1).endOriginal > 2L * context) {
                hunks.add(hunk(from, to, changes.subList(first, next), context));
                first = next;
            }
        }
        return hunks;
    }

    private static List<Change> changes(List<String> from, List<String> to) {
        try {
            return new MyersDiff<String>().computeDiff(from, to, EDIT_LIMIT).stream()
                    .sorted(Comparator.comparingInt(change -> change.startOriginal)).toList();
        } catch (CancellationException tooMany) {
            int start = commonLength(from, to);
            int end = commonLength(from.subList(start, from.size()).reversed(),
                    to.subList(start, to.size()).reversed());
            return List.of(
                    new Change(DeltaType.CHANGE, start, from.size() - end, start, to.size() - end));
        }
    }

    /// The number of equal lines at the beginning of both texts.
    private static int commonLength(List<String> from, List<String> to) {
        int differs = Arrays.mismatch(from.toArray(), to.toArray());
        return differs < 0 ? from.size() : differs;
    }

    private static Hunk hunk(
            List<String> from, List<String> to, List<Change> changes, int context) {
        Change first = changes.getFirst();
        int before = Math.min(context, first.startOriginal);
        int at = first.startOriginal - before;
        List<Line> lines = new ArrayList<>();
        for (Change change : changes) {
            add(lines, Kind.SAME, from.subList(at, change.startOriginal));
            add(lines, Kind.REMOVED, from.subList(change.startOriginal, change.endOriginal));
            add(lines, Kind.ADDED, to.subList(change.startRevised, change.endRevised));
            at = change.endOriginal;
        }
        add(lines, Kind.SAME, from.subList(at, at + Math.min(context, from.size() - at)));
        return new Hunk(first.startOriginal - before + 1, first.startRevised - before + 1,
                List.copyOf(lines));
    }

    private static void add(List<Line> lines, Kind kind, List<String> texts) {
        texts.forEach(text -> lines.add(new Line(kind, text)));
    }
}
