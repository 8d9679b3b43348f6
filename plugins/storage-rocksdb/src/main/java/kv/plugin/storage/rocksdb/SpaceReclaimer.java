package kv.plugin.storage.rocksdb;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine.Garbage;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.plugin.storage.rocksdb.ReclaimerThread.NextTurn;
import kv.plugin.storage.rocksdb.RocksEngine.NativeCall;
import kv.plugin.storage.rocksdb.SparseFileMerger.Outcome;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;

/// Frees the disk space of deleted rows: in the background when enough garbage has gathered, and
/// all of it in a defragmentation. Both take the same bounded steps, and only steps that fit on the
/// disk.
final class SpaceReclaimer {

    private final RocksReads reads;
    private final FamilyFiles files;
    private final DiskHeadroom headroom;
    private final Defragmentation compactions = new Defragmentation();
    private final BlobCleaning cleaning;
    private final DeletedBytesEstimator deleted;
    private final ReclaimerThread thread;
    /// Held during a defragmentation or a turn of the background thread.
    private final Lock workLock = new ReentrantLock(true);
    /// Whether a snapshot was closed, for which a running flush or merge may still keep rows.
    private final AtomicBoolean snapshotClosed = new AtomicBoolean();
    /// The number of the last blob file that the current cleaning includes; 0 before the cleaning
    /// has begun.
    private long lastBlobToClean;
    /// The free disk space that was missing for the steps of the current turn.
    private long shortfallBytes;
    private volatile Garbage garbage = Garbage.NONE;

    /// @param guard runs a call while the engine is open, and makes its failure that of the engine
    SpaceReclaimer(RocksReads reads, DiskHeadroom headroom, Consumer<NativeCall> guard) {
        this.reads = reads;
        this.headroom = headroom;
        files = new FamilyFiles(reads.db(), reads.family(Table.KEY), headroom.scale());
        cleaning = new BlobCleaning(files, headroom, compactions, new AtomicLong(Long.MAX_VALUE));
        deleted = new DeletedBytesEstimator(reads, files, cleaning.targetBytes());
        thread = new ReclaimerThread(woken -> {
            NextTurn[] next = {NextTurn.REST};
            guard.accept(() -> runExclusively(() -> next[0] = runTurn(woken)));
            return next[0];
        });
    }

    FamilyFiles files() {
        return files;
    }

    Garbage garbage() {
        return garbage;
    }

    long releasedSequence() {
        return deleted.releasedSequence();
    }

    /// Sets the size that the files should stay below. Any thread.
    void setTargetSize(long totalBytes) {
        cleaning.targetBytes().set(totalBytes);
        thread.wake();
    }

    /// Resumes the work left from before the restart. An idle member would make no sync that
    /// triggers it.
    void start(CommitPoint point) throws RocksDBException {
        files.dropKeptRows();
        onSync(point);
    }

    /// Called by the engine's thread before a commit.
    void onBeforeCommit(WriteBatch batch) {
        deleted.sampleDeletions(batch);
    }

    /// Called by the engine's thread after a sync.
    void onSync(CommitPoint point) throws RocksDBException {
        deleted.onSync(point.sequence());
        thread.wake();
    }

    /// Called when a snapshot was closed, so that the deleted rows that it has kept can be removed.
    /// Any thread.
    void onSnapshotClosed() {
        snapshotClosed.set(true);
        thread.wake();
    }

    /// Cancels the running work, and prevents any further work. Any thread.
    void cancel() {
        compactions.cancel();
        thread.stop();
    }

    boolean isCancelled() {
        return compactions.cancelled();
    }

    private void runExclusively(NativeCall work) throws RocksDBException {
        workLock.lock();
        try {
            work.run();
        } finally {
            workLock.unlock();
        }
    }

    private NextTurn runTurn(boolean woken) throws RocksDBException {
        lastBlobToClean = woken ? 0 : lastBlobToClean;
        shortfallBytes = 0;
        DeletedBytesEstimator.Sync sync = deleted.lastSync();
        boolean held = files.hasSnapshotBefore(sync.writeSequence());
        awaitLevel0Merge();
        dropReleasedRows();
        // Checked first, because a compaction that ends during the turn may leave garbage.
        boolean unsettled = files.hasPendingCompaction();
        Set<Outcome> merges = mergeSparseFiles(SparseFileMerger.BACKGROUND_FILE_COUNT);
        boolean settled = mergeDeletions() && !unsettled && !snapshotClosed.get();
        if (settled && !held) {
            deleted.onReleased(sync);
        }
        NextTurn next = clean();
        publishGarbage();
        if (merges.contains(Outcome.REWRITTEN)) {
            return NextTurn.NOW;
        }
        boolean waits = !settled || garbage.missingBytes() > 0 || merges.contains(Outcome.BLOCKED);
        return next == NextTurn.REST && waits ? NextTurn.LATER : next;
    }

    /// Runs one step in each column family, if the disk has room for it.
    private Set<Outcome> mergeSparseFiles(int minFileCount) throws RocksDBException {
        Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
        for (ColumnFamilyHandle family : reads.families()) {
            if (!isCancelled() && headroom.missingBytesFor(files.scale().fileBytes()) == 0) {
                FamilyFiles familyFiles = new FamilyFiles(files.db(), family, files.scale());
                outcomes.add(new SparseFileMerger(familyFiles, minFileCount).runStep());
            }
        }
        return outcomes;
    }

    /// Waits for RocksDB to merge the flushed deletions, which turns their values into garbage.
    /// Cleaning steps without a pause between them would prevent that merge.
    private void awaitLevel0Merge() throws RocksDBException {
        int before = files.level0FileCount();
        compactions.await(() -> files.level0FileCount() < Math.max(1, before)
                || !files.hasPendingCompaction());
    }

    private void dropReleasedRows() throws RocksDBException {
        if (!snapshotClosed.getAndSet(false)) {
            return;
        }
        // Flushes are checked first, because a flush that ends leaves a pending merge.
        if (files.property("num-running-flushes") > 0 || files.hasPendingCompaction()) {
            snapshotClosed.set(true);
        } else {
            files.dropKeptRows();
        }
    }

    /// @return false if a merge is due but has to wait
    private boolean mergeDeletions() throws RocksDBException {
        DeletedBytesEstimator.DueMerge due = deleted.dueMerge();
        if (due == null) {
            return true;
        }
        // Checked first, because a flushed file may be the first that goes to a new upper level.
        boolean flushed = files.level0FileCount() > 0;
        if (files.hasUpperLevel()) {
            if (!mayMerge(due)) {
                return false;
            }
            compactions.run(files.db(), files.family());
        } else if (flushed) {
            return false;
        }
        deleted.onMerged(due);
        return true;
    }

    /// Whether a due merge may run now. A snapshot from before the deletions would keep the deleted
    /// rows. A scan of a newer snapshot keeps a copy of all merged tables, which must leave free
    /// space for the other work.
    private boolean mayMerge(DeletedBytesEstimator.DueMerge due) throws RocksDBException {
        long tables = files.tableBytes();
        return checkFitsOnDisk(mergeBytes(tables)) && !files.hasSnapshotBefore(due.sequence())
                && (!files.hasSnapshots() || headroom.freeBytes().getAsLong()
                        >= tables + files.scale().workingSpaceBytes());
    }

    /// The disk space for one step of a merge, which may exceed its limit by one file at either
    /// end.
    private long mergeBytes(long tableBytes) {
        return Math.min(tableBytes, files.scale().stepBytes() + 2 * files.scale().fileBytes());
    }

    private NextTurn clean() throws RocksDBException {
        if (!cleaning.isDue()) {
            return NextTurn.REST;
        }
        lastBlobToClean = lastBlobToClean == 0
                ? files.blobReferences().newestBlobNumber() : lastBlobToClean;
        Optional<BlobCleaning.Step> step = cleaning.plan(lastBlobToClean);
        if (step.isEmpty()) {
            return NextTurn.REST;
        }
        if (!checkFitsOnDisk(step.get().maxWriteBytes()) || step.get().tables().isEmpty()
                || cleaning.isBlockedByScan()) {
            return NextTurn.LATER;
        }
        return cleaning.runStep(lastBlobToClean) ? NextTurn.NOW : NextTurn.REST;
    }

    private boolean checkFitsOnDisk(long bytes) {
        long missing = headroom.missingBytesFor(bytes);
        shortfallBytes = Math.max(shortfallBytes, missing);
        return missing == 0;
    }

    /// Publishes the garbage and the missing disk space. Space is reported as missing once the disk
    /// is too small for the usual garbage, which is long before no step fits.
    private void publishGarbage() throws RocksDBException {
        long wanted = cleaning.garbageAllowanceBytes()
                + Math.min(files.scale().workingSpaceBytes(), files.inUseBytes());
        garbage = new Garbage(files.garbageBytes() + Math.max(0, files.pinnedBlobBytes()),
                Math.max(shortfallBytes, wanted - headroom.freeBytes().getAsLong()));
    }

    /// Frees all garbage that exists now. The caller keeps the engine open.
    ///
    /// @throws StorageException if a step does not fit on the disk; the engine remains usable
    void defragment() throws RocksDBException {
        runExclusively(() -> {
            long tables = files.db().getAggregatedLongProperty("rocksdb.live-sst-files-size");
            requireFreeSpace(mergeBytes(tables));
            for (ColumnFamilyHandle family : reads.families()) {
                compactions.run(files.db(), family);
            }
            Set<Outcome> merges;
            do {
                merges = mergeSparseFiles(SparseFileMerger.DEFRAGMENT_FILE_COUNT);
            } while (merges.contains(Outcome.REWRITTEN));
            cleanUpTo(files.blobReferences().newestWithGarbage());
            shortfallBytes = 0;
            publishGarbage();
        });
    }

    private void cleanUpTo(long last) throws RocksDBException {
        Optional<BlobCleaning.Step> step = cleaning.plan(last);
        while (step.isPresent() && !isCancelled()) {
            if (cleaning.isBlockedByScan()) {
                compactions.await(() -> !cleaning.isBlockedByScan());
            } else {
                requireFreeSpace(step.get().maxWriteBytes());
                if (!cleaning.runStep(last)) {
                    throw new StorageException("RocksDB in " + files.db().getName() + " was not"
                            + " defragmented completely, and continues: it moves no large values",
                            null);
                }
                awaitLevel0Merge();
            }
            step = cleaning.plan(last);
        }
    }

    private void requireFreeSpace(long bytes) {
        long missing = headroom.missingBytesFor(bytes);
        if (missing > 0) {
            throw new StorageException("RocksDB in " + files.db().getName() + " was not"
                    + " defragmented completely, and continues: the next step needs "
                    + Math.ceilDiv(missing, 1 << 20) + " MiB more free space", null);
        }
    }
}
