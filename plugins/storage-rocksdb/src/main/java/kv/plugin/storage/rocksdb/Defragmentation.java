package kv.plugin.storage.rocksdb;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// RocksDB's manual compaction. It may take minutes, does not block reads and writes, and can be
/// cancelled by any thread. Only one may run at a time.
final class Defragmentation {

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int MOST_POLLS = 1000;

    private CompactRangeOptions running;
    private boolean cancelled;

    /// A question to RocksDB.
    interface Condition {
        boolean holds() throws RocksDBException;
    }

    /// Merges all levels of one table into the last, in steps of [FileSizeScale#stepBytes()]. Files
    /// that overlap no others are only moved. Does nothing after [#cancel()].
    ///
    /// @throws RocksDBException if the compaction fails or is cancelled
    void run(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
        CompactRangeOptions options = new CompactRangeOptions().setExclusiveManualCompaction(false)
                .setBottommostLevelCompaction(BottommostLevelCompaction.kSkip);
        try {
            if (begin(options)) {
                db.compactRange(family, null, null, options);
            }
        } finally {
            end(options);
        }
    }

    /// Waits for RocksDB's own work, until [#cancel()] or for ten seconds: it stops working after
    /// a failure, which only the next write reports.
    void await(Condition done) throws RocksDBException {
        for (int poll = 0; poll < MOST_POLLS && !cancelled() && !done.holds(); poll++) {
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private synchronized boolean begin(CompactRangeOptions options) {
        running = options;
        return !cancelled;
    }

    private synchronized void end(CompactRangeOptions options) {
        running = null;
        options.close();
    }

    /// Cancels the running compaction and prevents further ones.
    synchronized void cancel() {
        cancelled = true;
        if (running != null) {
            running.setCanceled(true);
        }
    }

    synchronized boolean cancelled() {
        return cancelled;
    }
}
