package kv.plugin.storage.rocksdb;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;

/// Estimates the bytes of deleted rows whose tombstones may wait in an upper level of RocksDB. Such
/// rows count as in use until the levels are merged, and RocksDB knows only their number. Commits
/// and syncs come from the engine's thread; [SpaceReclaimer] asks in each turn whether a merge is
/// due.
///
/// A deletion does not say how large its row is, so a random sample of the rows is read before they
/// are deleted. Nothing is read while the tables are in one level, where no deletion waits.
final class DeletedBytesEstimator implements WriteBatch.Visitor {

    /// A size above any threshold. It stands for deletions that were not sampled, such as those
    /// before the start.
    private static final long UNKNOWN_BYTES = 1L << 40;
    /// A merge is due when the deleted bytes reach the size in use divided by this number. So a
    /// merge writes at most this many bytes per deleted byte, which is less than RocksDB's own
    /// merges of full levels do.
    private static final int MERGE_DIVISOR = 8;
    /// The divisor for a store that has reached two thirds of its target size. Even a small
    /// compaction of the history must then free its space, or the mode `space` would remove more
    /// history.
    private static final int MERGE_DIVISOR_NEAR_TARGET = 40;
    /// The expected number of the largest rows in the sample when a merge is due.
    private static final int TARGET_SAMPLE_COUNT = 32;
    private static final int LARGE_ROW_BYTES = 1 << 20;

    private final RocksReads reads;
    private final FamilyFiles files;
    private final AtomicLong targetBytes;
    private final SplittableRandom random = new SplittableRandom(1);
    private final AtomicLong flushedBytes = new AtomicLong();
    private ReadOptions uncached;
    private long unflushedBytes = UNKNOWN_BYTES;
    private long thresholdBytes;
    private int maxRowBytes;
    private long dueSinceSequence = Long.MAX_VALUE;
    private volatile Sync lastSync = new Sync(-1, 0);
    private volatile long releasedSequence = -1;

    /// A sync of the engine.
    ///
    /// @param commitSequence the last commit that the sync has flushed
    /// @param writeSequence RocksDB's sequence number of that commit's last write
    record Sync(long commitSequence, long writeSequence) {
    }

    /// Flushed deletions for which a merge is due.
    ///
    /// @param sequence RocksDB's sequence number of the last write before the merge became due.
    ///     Later deletions do not raise it, or snapshots that overlap each other would put the
    ///     merge off for ever.
    record DueMerge(long bytes, long sequence) {
    }

    DeletedBytesEstimator(RocksReads reads, FamilyFiles files, AtomicLong targetBytes) {
        this.targetBytes = targetBytes;
        this.reads = reads;
        this.files = files;
    }

    /// Samples the sizes of the rows that a batch deletes. Called before the batch is committed.
    void sampleDeletions(WriteBatch batch) {
        if (unflushedBytes < thresholdBytes) {
            try (ReadOptions options = new ReadOptions()) {
                uncached = options.setFillCache(false);
                batch.forEach(this);
            }
        }
    }

    /// Called after the start and after a sync.
    void onSync(long commitSequence) throws RocksDBException {
        // Sampling stops at the threshold, which may be higher by now, so the sum is then unknown.
        flushedBytes.addAndGet(unflushedBytes < thresholdBytes ? unflushedBytes : UNKNOWN_BYTES);
        unflushedBytes = files.hasUpperLevel() ? 0 : UNKNOWN_BYTES;
        thresholdBytes = thresholdBytes();
        // If the large values together hardly matter, a far smaller sample is enough.
        maxRowBytes = files.liveBlobBytes() > thresholdBytes / 4
                ? LARGE_ROW_BYTES : RocksSettings.BLOB_BYTES;
        lastSync = new Sync(commitSequence, files.db().getLatestSequenceNumber());
    }

    Sync lastSync() {
        return lastSync;
    }

    /// Called when no merge is running or due for the deletions up to this sync, and no snapshot
    /// keeps their rows.
    void onReleased(Sync sync) {
        releasedSequence = sync.commitSequence();
    }

    /// See [kv.api.spi.storage.StorageEngine#releasedSequence()]. Any thread.
    long releasedSequence() {
        return releasedSequence;
    }

    /// The flushed deletions if a merge is due, otherwise null.
    DueMerge dueMerge() throws RocksDBException {
        long bytes = flushedBytes.get();
        if (bytes < thresholdBytes()) {
            return null;
        }
        dueSinceSequence = Math.min(dueSinceSequence, files.db().getLatestSequenceNumber());
        return new DueMerge(bytes, dueSinceSequence);
    }

    /// @param due what [#dueMerge()] has returned before the merge
    void onMerged(DueMerge due) {
        flushedBytes.addAndGet(-due.bytes());
        dueSinceSequence = Long.MAX_VALUE;
    }

    private long thresholdBytes() throws RocksDBException {
        long inUseBytes = files.inUseBytes();
        return inUseBytes / (inUseBytes < targetBytes.get() / 3 * 2
                ? MERGE_DIVISOR : MERGE_DIVISOR_NEAR_TARGET) + files.scale().fileBytes();
    }

    @Override
    public void put(Table table, Slice key, Slice value) {
        // Rows of the table `key` are never overwritten.
    }

    @Override
    public void delete(Table table, Slice key) {
        if (table != Table.KEY || unflushedBytes >= thresholdBytes) {
            return;
        }
        double oneOf = Math.max(1, (double) thresholdBytes / TARGET_SAMPLE_COUNT / maxRowBytes);
        if (random.nextDouble() * oneOf < 1) {
            long bytes = Math.max(0, valueBytes(key));
            boolean skipped = maxRowBytes < LARGE_ROW_BYTES && bytes > maxRowBytes;
            // The key is stored with the row, and again with the deletion.
            unflushedBytes += (long) (oneOf * (2L * key.length() + (skipped ? 0 : bytes)));
        }
    }

    @Override
    public void deleteRange(Table table, Slice from, Slice to) {
        if (table == Table.KEY) {
            unflushedBytes = UNKNOWN_BYTES;
        }
    }

    private int valueBytes(Slice key) {
        try {
            return files.db().get(files.family(), uncached, key.toBytes(), new byte[0]);
        } catch (RocksDBException e) {
            throw reads.broken(e);
        }
    }
}
