package kv.store.watch.event;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.range.Interval;
import kv.store.range.KeyReads;

/// Finds the changes of some keys in the key index, so that their watchers need not read the
/// changes of all other keys. One thread.
final class IndexedChanges {

    /// The most keys that are visited, and the most changes that are listed.
    private static final int MAX_COUNT = 32_768;
    /// A lookup of a row costs about as much as scanning so many.
    private static final int LOOKUP_COST = 4;
    /// Scanning a row costs at least as much as visiting so many keys.
    private static final int KEYS_PER_ROW = 8;
    /// A shorter scan says too little about the share of the wanted rows.
    private static final int MIN_SCANNED_ROWS = 16;

    private final KeyReads reads;
    private final List<Interval> ranges;
    private final long keyCount;

    IndexedChanges(KeyReads reads, KeySet keys) {
        this.reads = reads;
        ranges = keys.intervals();
        keyCount = ranges.stream().mapToLong(range -> reads.count(range, reads.revision())).sum();
    }

    /// Whether the index would have been cheaper than a scan that has read these rows.
    ///
    /// @param wantedRows how many of them belong to the keys
    boolean beatsScan(long rows, long wantedRows) {
        return keyCount <= MAX_COUNT
                && rows >= MIN_SCANNED_ROWS + keyCount / KEYS_PER_ROW + LOOKUP_COST * wantedRows;
    }

    /// Lists the versions from revision `from` to before `end`, in the order of their rows.
    ///
    /// @param from above a pinned revision, because the index lacks the tombstones of a compact
    ///     revision
    /// @return empty if there are too many
    Optional<List<Hit>> list(long from, long end) {
        List<Hit> changes = new ArrayList<>();
        int keysLeft = MAX_COUNT; // deleted keys are still in the index, but were not counted
        for (Interval range : ranges) {
            IndexCursor cursor = reads.index().cursor(range.from(), range.to());
            while (cursor.next()) {
                cursor.forEachVersionWhile(version -> version.main() >= from
                        && changes.size() <= MAX_COUNT && changes.add(version));
                if (--keysLeft < 0 || changes.size() > MAX_COUNT) {
                    return Optional.empty();
                }
            }
        }
        changes.removeIf(version -> version.main() >= end);
        changes.sort(Comparator.comparingLong(Hit::main).thenComparingLong(Hit::sub));
        return Optional.of(changes);
    }
}
