package kv.plugin.storage.rocksdb;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import kv.plugin.storage.rocksdb.BlobReferences.BlobFileSize;
import kv.plugin.storage.rocksdb.BlobReferences.TableFile;
import org.rocksdb.RocksDBException;

/// Frees the space of deleted values in blob files that also have live values, by moving the live
/// ones to new files, oldest first. A step is one compaction of a few tables that refer to the
/// oldest files, so its size does not depend on the size of the store. One step may run at a time.
///
/// RocksDB's garbage collection does the moving, but is on only during a step. Left on, it would
/// move the oldest files in every compaction, even if they have no garbage. Its own trigger checks
/// only the oldest files, and it knows neither the free space nor a limit in bytes.
///
/// @param targetBytes the size that the files should stay below
record BlobCleaning(FamilyFiles files, DiskHeadroom headroom, Defragmentation compactions,
        AtomicLong targetBytes) {

    /// Number of blob files that are tolerated however small they are. Each one stays open.
    static final int TOLERATED_FILE_COUNT = 128;

    /// The tolerated fraction of garbage in all files. If values die at random, each is then
    /// written 1.5 times on average; if they die in order, once.
    private static final double MAX_GARBAGE_FRACTION = 0.4;
    /// The tolerated fraction of garbage on a disk that is nearly full, and the lowest that a
    /// target size can ask for. Each value may then be written ten times.
    private static final double TIGHT_GARBAGE_FRACTION = 0.1;
    /// In a small store, a step moves about the size in use divided by this number, so that files
    /// are not cleaned too early.
    private static final int STEPS_PER_STORE = 8;

    /// One cleaning step, which moves the values that these tables have in the oldest blob files.
    ///
    /// @param ageCutoffFraction the fraction of all blob files that counts as the oldest
    /// @param maxWriteBytes the maximum number of bytes that the step writes
    record Step(List<TableFile> tables, BlobFileSize oldestBlobFile, double ageCutoffFraction,
            long maxWriteBytes) {
    }

    /// Whether a cleaning is due, because of too much garbage or too many small blob files.
    boolean isDue() throws RocksDBException {
        FileSizeScale scale = files.scale();
        long bytes = files.blobBytes() + files.tableBytes();
        boolean tight = headroom.freeBytes().getAsLong() < scale.workingSpaceBytes();
        long tolerated = Math.clamp(bytesBelowTarget(), (long) (TIGHT_GARBAGE_FRACTION * bytes),
                (long) ((tight ? TIGHT_GARBAGE_FRACTION : MAX_GARBAGE_FRACTION) * bytes));
        return files.garbageBytes() > Math.max(tolerated, scale.fileBytes())
                || files.property("num-blob-files")
                        > TOLERATED_FILE_COUNT + bytes / scale.smallFileBytes();
    }

    /// By how much the garbage may grow with the present values before a cleaning is due.
    long garbageAllowanceBytes() throws RocksDBException {
        long live = files.liveBlobBytes();
        long tolerated = Math.clamp(bytesBelowTarget(),
                (long) (live * TIGHT_GARBAGE_FRACTION / (1 - TIGHT_GARBAGE_FRACTION)),
                (long) (live * MAX_GARBAGE_FRACTION / (1 - MAX_GARBAGE_FRACTION)));
        return Math.max(0, tolerated - files.garbageBytes());
    }

    private long bytesBelowTarget() throws RocksDBException {
        return targetBytes.get() - files.inUseBytes();
    }

    /// Whether a step would only add files, because a long scan keeps the replaced files on the
    /// disk.
    boolean isBlockedByScan() throws RocksDBException {
        return files.pinnedBlobBytes() > files.scale().stepBytes();
    }

    /// Plans the largest step for which the disk has spare space, or else the smallest possible
    /// step.
    ///
    /// @param newest the number of the last blob file to clean, so that a cleaning ends under any
    ///     load
    /// @return empty if no such file is left
    Optional<Step> plan(long newest) throws RocksDBException {
        BlobReferences map = files.blobReferences();
        FileSizeScale scale = files.scale();
        long mostTables = 2 * scale.fileBytes();
        long mostLive = Math.min(headroom.spareBytes() - mostTables, Math.clamp(
                files.inUseBytes() / STEPS_PER_STORE, scale.fileBytes(), scale.stepBytes()));
        int count = 0;
        long live = 0;
        long all = 0;
        for (BlobFileSize file : map.blobs()) {
            // A file that other tables refer to stays after the step. The limit on all bytes keeps
            // the next steps at these files, so that such copies do not pile up.
            all += file.bytes();
            if (file.number() > newest || count > 0
                    && (live + file.liveBytes() > mostLive || all > 2 * scale.stepBytes())) {
                break;
            }
            live += file.liveBytes();
            count++;
        }
        if (count == 0) {
            return Optional.empty();
        }
        List<TableFile> tables = map.tablesToRewrite(
                map.blobs().get(count - 1).number(), mostLive > 0 ? mostTables : 0);
        double share = Math.min(1, (count + 0.5) / map.blobs().size()); // RocksDB rounds down
        return Optional.of(new Step(tables, map.blobs().getFirst(), share,
                live + tables.stream().mapToLong(TableFile::bytes).sum()));
    }

    /// Runs one cleaning step, if there is one that fits on the disk. RocksDB's own compactions
    /// pause meanwhile, because they would take its tables away, and move values too.
    ///
    /// @return false if the step has rewritten tables but moved no value, so that another step
    ///     would not help
    boolean runStep(long newest) throws RocksDBException {
        boolean stuck = false;
        applyOptions(true, 0);
        compactions.await(() -> !files.isCompacting());
        Step step = plan(newest).orElse(null);
        if (step != null && !step.tables().isEmpty()
                && headroom.missingBytesFor(step.maxWriteBytes()) == 0
                && !compactions.cancelled()) {
            applyOptions(true, step.ageCutoffFraction());
            stuck = files.rewrite(
                    step.tables().stream().map(table -> table.number() + ".sst").toList(),
                    step.tables().getFirst().level())
                    && files.blobReferences().blobs().contains(step.oldestBlobFile());
        }
        applyOptions(false, 0);
        return !stuck;
    }

    private void applyOptions(boolean paused, double oldestShare) throws RocksDBException {
        files.db().setOptions(files.family(), CleaningOptions.of(paused, oldestShare));
    }
}
