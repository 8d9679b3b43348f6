package kv.plugin.storage.rocksdb;

import java.nio.file.Path;
import kv.api.spi.storage.StorageException;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// RocksDB's manual compaction. It may take minutes, does not block reads and writes, and can be
/// cancelled by any thread. Only one may run at a time.
final class Defragmentation {

    /// Disk space that must stay free, so that the member's log can create a new segment.
    private static final long LOG_BYTES = 64L << 20;

    private final Path directory;
    private CompactRangeOptions running;
    private boolean cancelled;

    Defragmentation(Path directory) {
        this.directory = directory;
    }

    /// Whether [#requireSpace] would pass.
    boolean hasSpace(long fileBytes) {
        return directory.toFile().getUsableSpace() >= fileBytes + LOG_BYTES;
    }

    /// Checks that there is enough free space for the new files. This check is necessary
    /// because RocksDB rejects all writes after a failed compaction, and may delete the old files
    /// only after all new ones are written.
    ///
    /// @throws StorageException if there is not enough space; nothing was changed
    void requireSpace(long fileBytes) {
        long free = directory.toFile().getUsableSpace();
        if (free < fileBytes + LOG_BYTES) {
            throw new StorageException("RocksDB in " + directory + " was not defragmented and"
                    + " continues unchanged: it needs " + (fileBytes + LOG_BYTES >> 20)
                    + " MiB of free space, but only " + (free >> 20)
                    + " MiB are available", null);
        }
    }

    /// Compacts one table. Does nothing after [#cancel()].
    ///
    /// @throws RocksDBException if the compaction fails or is cancelled
    void run(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
        run(db, family, BottommostLevelCompaction.kSkip);
    }

    /// Like [#run], and also rewrites the table files that have nothing to be merged with.
    void rewrite(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
        run(db, family, BottommostLevelCompaction.kForceOptimized);
    }

    private void run(RocksDB db, ColumnFamilyHandle family, BottommostLevelCompaction last)
            throws RocksDBException {
        CompactRangeOptions options = new CompactRangeOptions()
                .setExclusiveManualCompaction(false).setBottommostLevelCompaction(last);
        try {
            if (begin(options)) {
                db.compactRange(family, null, null, options);
            }
        } finally {
            end(options);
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
