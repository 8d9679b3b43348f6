package kv.store.mvcc;

import java.util.Arrays;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;

/// Estimates how much of the stored data a compaction at each revision would remove. Goes through
/// the key index once, in steps, and reads no row. One thread.
public final class HistoryWeights {

    /// About a millisecond of work.
    private static final int STEP_VERSIONS = 32 << 10;
    private static final int SPANS = 16 << 10;
    /// About what a version takes in the index, and in the engine beside the value of its row.
    private static final int VERSION_BYTES = 24;

    private final long compacted;
    private final long newest;
    private final long recentAfter;
    private final boolean rows;
    /// The bytes of the versions that were replaced or deleted in each span of revisions.
    private final long[] spans = new long[SPANS];
    /// Null at the end.
    private byte[] nextKey = {};
    private long replacedAt;
    private int keyBytes;
    private long totalBytes;
    private long recentBytes;
    private long versions;

    /// A compaction, and the bytes that it removes.
    public record Cut(long revision, long bytes) {
    }

    /// @param compacted the store's compact revision
    /// @param newest the newest revision at which a compaction is considered
    /// @param recentAfter the revision after which versions count for [#recentBytes]
    /// @param rows whether the rows count, or only the index
    public HistoryWeights(long compacted, long newest, long recentAfter, boolean rows) {
        this.compacted = compacted;
        this.newest = newest;
        this.recentAfter = recentAfter;
        this.rows = rows;
    }

    /// Visits some more keys.
    ///
    /// @param view the newest state, so that no old one is kept in memory
    /// @return whether all have been visited
    public boolean step(ReadView view) {
        if (nextKey == null) {
            return true;
        }
        IndexCursor cursor = view.reads().index().cursor(nextKey, null);
        long end = versions + STEP_VERSIONS;
        while (cursor.next()) {
            nextKey = cursor.key();
            if (versions >= end) {
                return false;
            }
            replacedAt = Long.MAX_VALUE;
            keyBytes = nextKey.length;
            cursor.forEachVersion(this::visit);
        }
        nextKey = null;
        return true;
    }

    /// The key itself counts with its newest version, because it leaves the index with that one.
    private void visit(Hit version) {
        long bytes = VERSION_BYTES + keyBytes + (rows ? version.rowBytes() : 0);
        long endsAt = version.tombstone() ? version.main() : replacedAt;
        if (endsAt > compacted && endsAt <= newest) {
            spans[(int) ((endsAt - compacted - 1) / spanRevisions())] += bytes;
        }
        totalBytes += endsAt > compacted ? bytes : 0;
        recentBytes += version.main() > recentAfter ? bytes : 0;
        replacedAt = version.main();
        keyBytes = 0;
        versions++;
    }

    private long spanRevisions() {
        return Math.ceilDiv(newest - compacted, SPANS);
    }

    /// The earliest compaction that removes at least `bytes`, or else all that it may.
    public Cut oldest(double bytes) {
        Cut cut = new Cut(compacted, 0);
        for (int span = 0; span < SPANS && cut.bytes < bytes; span++) {
            if (spans[span] > 0) {
                cut = new Cut(Math.min(newest, compacted + (span + 1) * spanRevisions()),
                        cut.bytes + spans[span]);
            }
        }
        return cut;
    }

    /// What a compaction at the newest revision that is considered removes.
    public long historyBytes() {
        return Arrays.stream(spans).sum();
    }

    /// The current keys and all history.
    public long totalBytes() {
        return totalBytes;
    }

    /// What was written after the revision `recentAfter`.
    public long recentBytes() {
        return recentBytes;
    }

    /// Number of versions that were visited.
    public long versions() {
        return versions;
    }
}
