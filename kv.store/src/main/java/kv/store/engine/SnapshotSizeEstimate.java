package kv.store.engine;

import kv.store.index.Hit;
import kv.store.index.IndexRoot;

/// Estimates the size of a snapshot file, which is etcd's uncompressed database. Confined to
/// kvd-apply.
///
/// The rows up to some revision are counted in the key index: after a start, and again by each
/// compaction, so that errors do not add up. Later rows are added when they are written.
public final class SnapshotSizeEstimate {

    /// A row's header in a page, and its revision.
    private static final int ROW_BYTES = 16 + 17;
    /// A tombstone's marker, and the tag and length of its key.
    private static final int TOMBSTONE_BYTES = 3;
    private static final int LEASE_BYTES = 16 + 8 + 13;
    /// Branch pages and the unused ends of leaves add about one part in this many.
    private static final int PADDING_DIVISOR = 25;
    private static final int EMPTY_FILE_BYTES = 3 * 4_096;

    /// The count after a start; null when it is finished or a compaction has replaced it.
    private CompactionIndexWalk firstWalk;
    private long countedBytes;
    private long writtenBytes;

    /// @param revision the newest revision of the loaded state
    public SnapshotSizeEstimate(long compactRevision, long revision) {
        firstWalk = new CompactionIndexWalk(compactRevision, Long.MAX_VALUE, 0,
                (version, endsAt, keyBytes) ->
                        countedBytes += version.main() <= revision ? sizeOf(version, keyBytes) : 0);
    }

    /// Adds a stored tombstone of the compact revision, which the key index may lack.
    public void onLoadedTombstone(Hit tombstone) {
        countedBytes += sizeOf(tombstone, tombstone.key().length);
    }

    /// The size of a version's row in the file.
    static long sizeOf(Hit version, int keyBytes) {
        return ROW_BYTES + (version.tombstone() ? TOMBSTONE_BYTES + keyBytes : version.rowBytes());
    }

    /// Whether [#countSlice] has work left, so that the size is still unknown.
    public boolean isCounting() {
        return firstWalk != null;
    }

    /// Counts some of the rows that the state was loaded with. Only while [#isCounting].
    public void countSlice(IndexRoot index) {
        if (firstWalk.step(index)) {
            firstWalk = null;
        }
    }

    /// Adds a version that was just written.
    public void onWrite(Hit version) {
        writtenBytes += sizeOf(version, version.key().length);
    }

    /// The size of all rows that were written since the state was loaded.
    public long writtenBytes() {
        return writtenBytes;
    }

    /// Replaces the count by that of a finished compaction.
    ///
    /// @param keptBytes the size of the remaining rows up to some revision
    /// @param writtenBytesThen what [#writtenBytes] was at that revision
    void onCompaction(long keptBytes, long writtenBytesThen) {
        firstWalk = null;
        countedBytes = keptBytes - writtenBytesThen;
    }

    /// The size of the file.
    ///
    /// @param tablesBytes the size of the small tables
    public long fileBytes(long leaseCount, long tablesBytes) {
        long rowBytes = countedBytes + writtenBytes + leaseCount * LEASE_BYTES + tablesBytes;
        return EMPTY_FILE_BYTES + rowBytes + rowBytes / PADDING_DIVISOR;
    }
}
