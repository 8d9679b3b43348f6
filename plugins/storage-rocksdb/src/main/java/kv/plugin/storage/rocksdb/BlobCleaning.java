package kv.plugin.storage.rocksdb;

import java.nio.file.Path;
import java.util.List;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

/// Frees the space of deleted values in blob files that also have live ones, by moving those to new
/// files, oldest first. One cleaning may run at a time.
///
/// RocksDB's garbage collection does the moving, but is on only during a step. Left on, it would
/// move the oldest files in every compaction, even if they have no garbage.
record BlobCleaning(DataFiles files, Defragmentation defragmentation) {

    /// Number of blob files that are tolerated however small they are. Each one stays open.
    static final int FEW_FILES = 128;

    private static final long SMALL_FILE_BYTES = 256 << 10;
    /// The tolerated share of garbage in all files. If values die at random, each is then written
    /// 1.5 times on average; if they die in order, once.
    private static final double GARBAGE_SHARE = 0.4;
    private static final long LITTLE_GARBAGE_BYTES = 8L << 20;
    /// Limits the free space that a step needs, and the time for which other compactions wait.
    private static final long STEP_BYTES = 64L << 20;
    /// A step also rewrites the table files, so it takes at least this multiple of their size.
    private static final int STEP_TABLES = 8;

    /// Whether there is too much garbage, or there are too many small files.
    boolean due() throws RocksDBException {
        long tolerated = (long) (GARBAGE_SHARE * (blobBytes() + tableBytes()));
        return garbageBytes() > Math.max(tolerated, LITTLE_GARBAGE_BYTES)
                || property("num-blob-files") > FEW_FILES + blobBytes() / SMALL_FILE_BYTES;
    }

    /// Cleans while that is due and the disk has space for it.
    void runWhileDue() throws RocksDBException {
        boolean more = true;
        long newest = newest();
        while (more && due()) {
            more = step(newest);
        }
    }

    /// Frees all garbage, as long as the disk has space for that.
    void runCompletely() throws RocksDBException {
        boolean more = true;
        long newest = newest();
        while (more && garbageBytes() > 0) {
            more = step(newest);
        }
    }

    /// The most bytes that a step writes. It may consist of two compactions.
    long stepSpaceBytes() throws RocksDBException {
        return tableBytes() + Math.min(2 * stepBytes(), blobBytes() - garbageBytes());
    }

    /// Empties the oldest files.
    ///
    /// @param newest number of the last file to take, so that a cleaning ends under any load
    /// @return false if the cleaning cannot continue
    private boolean step(long newest) throws RocksDBException {
        List<Path> blobs = files.blobs();
        int count = 0;
        long left = stepBytes();
        while (left > 0 && count < blobs.size() && DataFiles.number(blobs.get(count)) <= newest) {
            left -= blobs.get(count++).toFile().length();
        }
        if (count == 0 || defragmentation.cancelled()
                || !defragmentation.hasSpace(stepSpaceBytes())) {
            return false;
        }
        collect(Math.min(1, (count + 0.5) / blobs.size())); // RocksDB rounds down
        defragmentation.rewrite(files.db(), files.blobFamily());
        collect(0);
        return !files.blobs().contains(blobs.getFirst());
    }

    private void collect(double oldestShare) throws RocksDBException {
        files.db().setOptions(files.blobFamily(), MutableColumnFamilyOptions.builder()
                .setEnableBlobGarbageCollection(oldestShare > 0)
                .setBlobGarbageCollectionAgeCutoff(oldestShare).build());
    }

    private long newest() throws RocksDBException {
        return files.blobs().stream().mapToLong(DataFiles::number).max().orElse(0);
    }

    private long stepBytes() throws RocksDBException {
        return Math.max(STEP_BYTES, STEP_TABLES * tableBytes());
    }

    private long tableBytes() throws RocksDBException {
        return property("live-sst-files-size");
    }

    private long blobBytes() throws RocksDBException {
        return property("live-blob-file-size");
    }

    private long garbageBytes() throws RocksDBException {
        return property("live-blob-file-garbage-size");
    }

    private long property(String name) throws RocksDBException {
        return files.db().getLongProperty(files.blobFamily(), "rocksdb." + name);
    }
}
