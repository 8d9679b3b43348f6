package kv.plugin.storage.rocksdb;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import kv.plugin.storage.rocksdb.FileMap.Blobs;
import kv.plugin.storage.rocksdb.FileMap.TableFile;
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
record BlobCleaning(
        KeyFiles files, DiskRoom room, Defragmentation compactions, AtomicLong targetBytes) {

    /// Number of blob files that are tolerated however small they are. Each one stays open.
    static final int FEW_FILES = 128;

    /// The tolerated fraction of garbage in all files. If values die at random, each is then
    /// written 1.5 times on average; if they die in order, once.
    private static final double GARBAGE_SHARE = 0.4;
    /// The tolerated fraction of garbage on a disk that is nearly full, and the lowest that a
    /// target size can ask for. Each value may then be written ten times.
    private static final double TIGHT_SHARE = 0.1;
    /// In a small store, a step moves about the size in use divided by this number, so that files
    /// are not cleaned too early.
    private static final int STEPS_PER_STORE = 8;

    /// One cleaning step, which moves the values that these tables have in the oldest blob files.
    ///
    /// @param share the fraction of all blob files that counts as the oldest
    /// @param bytes the maximum number of bytes that the step writes
    record Step(List<TableFile> tables, Blobs oldest, double share, long bytes) {
    }

    /// Whether a cleaning is due, because of too much garbage or too many small blob files.
    boolean due() throws RocksDBException {
        Scale scale = files.scale();
        long bytes = files.blobBytes() + files.tableBytes();
        boolean tight = room.free().getAsLong() < scale.workingBytes();
        long tolerated = Math.clamp(bytesBelowTarget(), (long) (TIGHT_SHARE * bytes),
                (long) ((tight ? TIGHT_SHARE : GARBAGE_SHARE) * bytes));
        return files.garbageBytes() > Math.max(tolerated, scale.fileBytes())
                || files.property("num-blob-files") > FEW_FILES + bytes / scale.smallFileBytes();
    }

    /// By how much the garbage may grow with the present values before a cleaning is due.
    long growthBytes() throws RocksDBException {
        long live = files.liveBlobBytes();
        long tolerated = Math.clamp(bytesBelowTarget(),
                (long) (live * TIGHT_SHARE / (1 - TIGHT_SHARE)),
                (long) (live * GARBAGE_SHARE / (1 - GARBAGE_SHARE)));
        return Math.max(0, tolerated - files.garbageBytes());
    }

    private long bytesBelowTarget() throws RocksDBException {
        return targetBytes.get() - files.inUseBytes();
    }

    /// Whether a step would only add files, because a long scan keeps the replaced files on the
    /// disk.
    boolean futile() throws RocksDBException {
        return files.heldBytes() > files.scale().stepBytes();
    }

    /// Plans the largest step for which the disk has spare space, or else the smallest possible
    /// step.
    ///
    /// @param newest the number of the last blob file to clean, so that a cleaning ends under any
    ///     load
    /// @return empty if no such file is left
    Optional<Step> plan(long newest) throws RocksDBException {
        FileMap map = files.map();
        Scale scale = files.scale();
        long mostTables = 2 * scale.fileBytes();
        long mostLive = Math.min(room.spareBytes() - mostTables, Math.clamp(
                files.inUseBytes() / STEPS_PER_STORE, scale.fileBytes(), scale.stepBytes()));
        int count = 0;
        long live = 0;
        long all = 0;
        for (Blobs file : map.blobs()) {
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
        List<TableFile> tables = map.neighbours(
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
    boolean step(long newest) throws RocksDBException {
        boolean stuck = false;
        set(true, 0);
        compactions.await(() -> !files.compacting());
        Step step = plan(newest).orElse(null);
        if (step != null && !step.tables().isEmpty() && room.missingFor(step.bytes()) == 0
                && !compactions.cancelled()) {
            set(true, step.share());
            stuck = files.rewrite(
                    step.tables().stream().map(table -> table.number() + ".sst").toList(),
                    step.tables().getFirst().level())
                    && files.map().blobs().contains(step.oldest());
        }
        set(false, 0);
        return !stuck;
    }

    private void set(boolean paused, double oldestShare) throws RocksDBException {
        files.db().setOptions(files.family(), CleaningOptions.of(paused, oldestShare));
    }
}
