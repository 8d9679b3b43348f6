package kv.plugin.storage.rocksdb;

import java.util.Optional;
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
import kv.plugin.storage.rocksdb.RocksEngine.NativeCall;
import kv.plugin.storage.rocksdb.UpkeepThread.Next;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;

/// Frees the disk space of deleted rows: in the background when enough garbage has gathered, and
/// all of it in a defragmentation. Both take the same bounded steps, and only steps that fit on the
/// disk.
final class Upkeep {

    private final RocksReads reads;
    private final KeyFiles files;
    private final DiskRoom room;
    private final Defragmentation compactions = new Defragmentation();
    private final BlobCleaning cleaning;
    private final DeletedBytes deleted;
    private final UpkeepThread thread;
    /// Held during a defragmentation or a turn of the background thread.
    private final Lock working = new ReentrantLock(true);
    /// Whether a snapshot was closed, for which a running flush or merge may still keep rows.
    private final AtomicBoolean snapshotClosed = new AtomicBoolean();
    /// The number of the last blob file that the current cleaning includes; 0 before the cleaning
    /// has begun.
    private long newest;
    /// The free disk space that was missing for the steps of the current turn.
    private long lackedBytes;
    private volatile Garbage garbage = Garbage.NONE;

    /// @param guard runs a call while the engine is open, and makes its failure that of the engine
    Upkeep(RocksReads reads, DiskRoom room, Consumer<NativeCall> guard) {
        this.reads = reads;
        this.room = room;
        files = new KeyFiles(reads.db(), reads.family(Table.KEY), room.scale());
        cleaning = new BlobCleaning(files, room, compactions, new AtomicLong(Long.MAX_VALUE));
        deleted = new DeletedBytes(reads, files, cleaning.targetBytes());
        thread = new UpkeepThread(woken -> {
            Next[] next = {Next.REST};
            guard.accept(() -> alone(() -> next[0] = turn(woken)));
            return next[0];
        });
    }

    KeyFiles files() {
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
        synced(point);
    }

    /// Called by the engine's thread before a commit.
    void committing(WriteBatch batch) {
        deleted.weigh(batch);
    }

    /// Called by the engine's thread after a sync.
    void synced(CommitPoint point) throws RocksDBException {
        deleted.synced(point.sequence());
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

    boolean cancelled() {
        return compactions.cancelled();
    }

    private void alone(NativeCall work) throws RocksDBException {
        working.lock();
        try {
            work.run();
        } finally {
            working.unlock();
        }
    }

    private Next turn(boolean woken) throws RocksDBException {
        newest = woken ? 0 : newest;
        lackedBytes = 0;
        DeletedBytes.Sync sync = deleted.lastSync();
        boolean held = files.hasSnapshotBefore(sync.writeSequence());
        awaitFlushed();
        dropReleasedRows();
        // Checked first, because a compaction that ends during the turn may leave garbage.
        boolean unsettled = files.unsettled();
        if (room.missingFor(files.scale().fileBytes()) == 0) {
            SmallFiles.merge(files);
        }
        boolean settled = mergeDeletions() && !unsettled && !snapshotClosed.get();
        if (settled && !held) {
            deleted.onReleased(sync);
        }
        Next next = clean();
        publish();
        boolean waits = !settled || garbage.missingBytes() > 0;
        return next == Next.REST && waits ? Next.LATER : next;
    }

    /// Waits for RocksDB to merge the flushed deletions, which turns their values into garbage.
    /// Cleaning steps without a pause between them would prevent that merge.
    private void awaitFlushed() throws RocksDBException {
        int before = files.flushed();
        compactions.await(() -> files.flushed() < Math.max(1, before) || !files.unsettled());
    }

    private void dropReleasedRows() throws RocksDBException {
        if (!snapshotClosed.getAndSet(false)) {
            return;
        }
        // Flushes are checked first, because a flush that ends leaves a pending merge.
        if (files.property("num-running-flushes") > 0 || files.unsettled()) {
            snapshotClosed.set(true);
        } else {
            files.dropKeptRows();
        }
    }

    /// @return false if a merge is due but has to wait
    private boolean mergeDeletions() throws RocksDBException {
        DeletedBytes.Due due = deleted.due();
        if (due == null) {
            return true;
        }
        // Checked first, because a flushed file may be the first that goes to a new upper level.
        boolean flushed = files.flushed() > 0;
        if (files.layered()) {
            if (!mayMerge(due)) {
                return false;
            }
            compactions.run(files.db(), files.family());
        } else if (flushed) {
            return false;
        }
        deleted.merged(due);
        return true;
    }

    /// Whether a due merge may run now. A snapshot from before the deletions would keep the deleted
    /// rows. A scan of a newer snapshot keeps a copy of all merged tables, which must leave free
    /// space for the other work.
    private boolean mayMerge(DeletedBytes.Due due) throws RocksDBException {
        long tables = files.tableBytes();
        return fits(mergeBytes(tables)) && !files.hasSnapshotBefore(due.sequence())
                && (!files.hasSnapshots()
                        || room.free().getAsLong() >= tables + files.scale().workingBytes());
    }

    /// The disk space for one step of a merge, which may exceed its limit by one file at either
    /// end.
    private long mergeBytes(long tableBytes) {
        return Math.min(tableBytes, files.scale().stepBytes() + 2 * files.scale().fileBytes());
    }

    private Next clean() throws RocksDBException {
        if (!cleaning.due()) {
            return Next.REST;
        }
        newest = newest == 0 ? files.map().newest() : newest;
        Optional<BlobCleaning.Step> step = cleaning.plan(newest);
        if (step.isEmpty()) {
            return Next.REST;
        }
        if (!fits(step.get().bytes()) || step.get().tables().isEmpty() || cleaning.futile()) {
            return Next.LATER;
        }
        return cleaning.step(newest) ? Next.NOW : Next.REST;
    }

    private boolean fits(long bytes) {
        long missing = room.missingFor(bytes);
        lackedBytes = Math.max(lackedBytes, missing);
        return missing == 0;
    }

    /// Publishes the garbage and the missing disk space. Space is reported as missing once the disk
    /// is too small for the usual garbage, which is long before no step fits.
    private void publish() throws RocksDBException {
        long wanted = cleaning.growthBytes()
                + Math.min(files.scale().workingBytes(), files.inUseBytes());
        garbage = new Garbage(files.garbageBytes() + Math.max(0, files.heldBytes()),
                Math.max(lackedBytes, wanted - room.free().getAsLong()));
    }

    /// Frees all garbage that exists now. The caller keeps the engine open.
    ///
    /// @throws StorageException if a step does not fit on the disk; the engine remains usable
    void defragment() throws RocksDBException {
        alone(() -> {
            long tables = files.db().getAggregatedLongProperty("rocksdb.live-sst-files-size");
            require(mergeBytes(tables));
            for (ColumnFamilyHandle family : reads.families()) {
                compactions.run(files.db(), family);
            }
            cleanUpTo(files.map().newestWithGarbage());
            lackedBytes = 0;
            publish();
        });
    }

    private void cleanUpTo(long last) throws RocksDBException {
        Optional<BlobCleaning.Step> step = cleaning.plan(last);
        while (step.isPresent() && !cancelled()) {
            if (cleaning.futile()) {
                compactions.await(() -> !cleaning.futile());
            } else {
                require(step.get().bytes());
                if (!cleaning.step(last)) {
                    throw new StorageException("RocksDB in " + files.db().getName() + " was not"
                            + " defragmented completely, and continues: it moves no large values",
                            null);
                }
                awaitFlushed();
            }
            step = cleaning.plan(last);
        }
    }

    private void require(long bytes) {
        long missing = room.missingFor(bytes);
        if (missing > 0) {
            throw new StorageException("RocksDB in " + files.db().getName() + " was not"
                    + " defragmented completely, and continues: the next step needs "
                    + Math.ceilDiv(missing, 1 << 20) + " MiB more free space", null);
        }
    }
}
