package kv.store.engine;

import java.util.stream.IntStream;
import kv.store.index.Hit;
import kv.store.index.IndexRoot;

/// Estimates, for each revision, how many bytes of key history a compaction at that revision would
/// remove. Sizes are uncompressed, and so an upper bound of what is freed. Reads only the key
/// index, no rows. One thread.
public final class HistorySizeEstimate {

    /// The number of equal spans into which the revisions are divided.
    public static final int SPAN_COUNT = 16 << 10;

    private static final int INDEX_VERSION_BYTES = 24;

    private final long compactRevision;
    private final long newestRevision;
    private final CompactionIndexWalk walk;
    private final long[] rowBytes = new long[SPAN_COUNT];
    private final long[] indexBytes = new long[SPAN_COUNT];

    /// @param newestRevision the newest revision at which a compaction is considered
    public HistorySizeEstimate(long compactRevision, long newestRevision,
            KeptTombstones tombstones) {
        this.compactRevision = compactRevision;
        this.newestRevision = newestRevision;
        walk = new CompactionIndexWalk(compactRevision, newestRevision + 1, 0, this::add);
        rowBytes[0] = newestRevision > compactRevision ? tombstones.keptBytes() : 0;
    }

    /// Visits some more keys of the newest index, and returns whether all have been visited.
    public boolean step(IndexRoot index) {
        return walk.step(index);
    }

    private void add(Hit version, long endsAt, int deletedKeyBytes) {
        if (endsAt <= newestRevision) {
            int span = (int) ((endsAt - compactRevision - 1)
                    / Math.ceilDiv(newestRevision - compactRevision, SPAN_COUNT));
            rowBytes[span] += version.weightBytes(deletedKeyBytes);
            indexBytes[span] += INDEX_VERSION_BYTES + deletedKeyBytes;
        }
    }

    /// The size of the versions that were replaced or deleted in a span of revisions: as stored
    /// rows if `rows` is true, otherwise in the key index.
    public long bytesIn(int span, boolean rows) {
        return rows ? rowBytes[span] : indexBytes[span];
    }

    /// The total size of the removable history in all spans that end at or before a revision.
    public long bytesUpTo(long revision, boolean rows) {
        return IntStream.range(0, SPAN_COUNT).filter(span -> lastRevision(span) <= revision)
                .mapToLong(span -> bytesIn(span, rows)).sum();
    }

    /// The revision at which a compaction removes a span and all older ones.
    public long lastRevision(int span) {
        return Math.min(newestRevision, compactRevision
                + (span + 1) * Math.ceilDiv(newestRevision - compactRevision, SPAN_COUNT));
    }
}
