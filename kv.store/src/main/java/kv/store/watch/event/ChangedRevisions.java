package kv.store.watch.event;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.range.Interval;
import kv.store.range.KeyReads;

/// Finds in the key index the revisions that have changed some keys, so that a watcher of quiet
/// keys need not read the changes of all others. Stateless.
final class ChangedRevisions {

    private static final int MAX_KEYS = 16_384;
    private static final int MAX_REVISIONS = 1_000;
    /// Seeking a revision costs about as much as scanning so many.
    private static final int SEEK_COST = 4;

    private ChangedRevisions() {
    }

    /// Returns the revisions from `from` to before `end` that may have changed one of the keys.
    /// They always include the first, because the index lacks the tombstones of a compact revision.
    ///
    /// @param reads a state in which `from` is pinned
    /// @return empty if a scan of all revisions is cheaper
    static Optional<SortedSet<Long>> ifFew(KeyReads reads, KeySet keys, long from, long end) {
        List<Interval> ranges = keys.intervals();
        long keysLeft = Math.min(MAX_KEYS, SEEK_COST * (end - from));
        if (ranges.stream().mapToLong(range -> reads.count(range, reads.revision())).sum()
                > keysLeft) {
            return Optional.empty();
        }
        long maxRevisions = Math.min(MAX_REVISIONS, (end - from) / SEEK_COST);
        SortedSet<Long> found = new TreeSet<>(List.of(from));
        for (Interval range : ranges) {
            IndexCursor cursor = reads.index().cursor(range.from(), range.to());
            while (cursor.next()) {
                Hit hit = cursor.newest(end - 1);
                while (hit != null && hit.main() > from && found.size() <= maxRevisions) {
                    found.add(hit.main());
                    hit = cursor.newest(hit.main() - 1);
                }
                // Deleted keys are still in the index, but were not counted.
                if (--keysLeft < 0 || found.size() > maxRevisions) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(found);
    }
}
