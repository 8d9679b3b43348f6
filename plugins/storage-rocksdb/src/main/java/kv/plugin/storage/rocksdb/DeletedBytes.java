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
/// and syncs come from the engine's thread; [Upkeep] asks in each turn whether a merge is due.
///
/// A deletion does not say how large its row is, so a random sample of the rows is read before they
/// are deleted. Nothing is read while the tables are in one level, where no deletion waits.
final class DeletedBytes implements WriteBatch.Visitor {

    /// A size above any threshold. It stands for deletions that were not sampled, such as those
    /// before the start.
    private static final long UNKNOWN = 1L << 40;
    /// A merge is due when the deleted bytes reach the size in use divided by this number. So a
    /// merge writes at most this many bytes per deleted byte, which is less than RocksDB's own
    /// merges of full levels do.
    private static final int PARTS = 8;
    /// The divisor for a store that has reached two thirds of its target size. Even a small
    /// compaction of the history must then free its space, or the mode `space` would remove more
    /// history.
    private static final int PARTS_NEAR_TARGET = 40;
    /// Target number of large rows sampled per merge.
    private static final int HITS = 32;
    private static final int LARGE_ROW_BYTES = 1 << 20;

    private final RocksReads reads;
    private final KeyFiles files;
    private final AtomicLong targetBytes;
    private final SplittableRandom random = new SplittableRandom(1);
    private final AtomicLong flushed = new AtomicLong();
    private ReadOptions uncached;
    private long unflushed = UNKNOWN;
    private long limitBytes;
    private int largestBytes;
    private long dueSince = Long.MAX_VALUE;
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
    record Due(long bytes, long sequence) {
    }

    DeletedBytes(RocksReads reads, KeyFiles files, AtomicLong targetBytes) {
        this.targetBytes = targetBytes;
        this.reads = reads;
        this.files = files;
    }

    /// Samples the sizes of the rows that a batch deletes. Called before the batch is committed.
    void weigh(WriteBatch batch) {
        if (unflushed < limitBytes) {
            try (ReadOptions options = new ReadOptions()) {
                uncached = options.setFillCache(false);
                batch.forEach(this);
            }
        }
    }

    /// Called after the start and after a sync.
    void synced(long commitSequence) throws RocksDBException {
        // Sampling stops at the threshold, which may be higher by now, so the sum is then unknown.
        flushed.addAndGet(unflushed < limitBytes ? unflushed : UNKNOWN);
        unflushed = files.layered() ? 0 : UNKNOWN;
        limitBytes = limitBytes();
        // If the large values together hardly matter, a far smaller sample is enough.
        largestBytes = files.liveBlobBytes() > limitBytes / 4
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
    Due due() throws RocksDBException {
        long bytes = flushed.get();
        if (bytes < limitBytes()) {
            return null;
        }
        dueSince = Math.min(dueSince, files.db().getLatestSequenceNumber());
        return new Due(bytes, dueSince);
    }

    /// @param due what [#due()] has returned before the merge
    void merged(Due due) {
        flushed.addAndGet(-due.bytes());
        dueSince = Long.MAX_VALUE;
    }

    private long limitBytes() throws RocksDBException {
        long inUseBytes = files.inUseBytes();
        return inUseBytes / (inUseBytes < targetBytes.get() / 3 * 2 ? PARTS : PARTS_NEAR_TARGET)
                + files.scale().fileBytes();
    }

    @Override
    public void put(Table table, Slice key, Slice value) {
        // Rows of the table `key` are never overwritten.
    }

    @Override
    public void delete(Table table, Slice key) {
        if (table != Table.KEY || unflushed >= limitBytes) {
            return;
        }
        double oneOf = Math.max(1, (double) limitBytes / HITS / largestBytes);
        if (random.nextDouble() * oneOf < 1) {
            long bytes = Math.max(0, valueBytes(key));
            boolean skipped = largestBytes < LARGE_ROW_BYTES && bytes > largestBytes;
            // The key is stored with the row, and again with the deletion.
            unflushed += (long) (oneOf * (2L * key.length() + (skipped ? 0 : bytes)));
        }
    }

    @Override
    public void deleteRange(Table table, Slice from, Slice to) {
        if (table == Table.KEY) {
            unflushed = UNKNOWN;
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
