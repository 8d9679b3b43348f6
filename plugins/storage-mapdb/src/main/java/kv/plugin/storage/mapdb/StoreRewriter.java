package kv.plugin.storage.mapdb;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import kv.api.spi.storage.StorageEngine.Sizes;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.WriteBatch;
import kv.plugin.storage.mapdb.pages.DamagedFile;

/// Decides when a [StoreCopy] replaces a store, and drives that copy. Guarded by the engine's lock
/// for changes.
///
/// MapDB reuses a free record only for a value of the same size, and takes new space for its lists
/// of free records. So without copies, its files would grow with each deleted row.
final class StoreRewriter {

    /// Disk space that a copy leaves free, so that the member's log can create a new segment.
    static final long LOG_BYTES = 64L << 20;

    private static final System.Logger LOG = System.getLogger(StoreRewriter.class.getName());
    private static final long MIN_STEP_BYTES = 16 << 10;
    /// A step copies this many times the bytes of its commit, so that it overtakes the new rows,
    /// even if they are tiny.
    private static final int STEP_FACTOR = 4;

    private final MapStore store;
    private final long flushBytes;
    private final LongSupplier freeDiskBytes;
    /// The unused bytes that the last copy or attempt could not free. They do not count towards the
    /// next copy, so only new garbage causes new work.
    private long toleratedBytes;
    private StoreCopy copy;

    StoreRewriter(MapStore store, long flushBytes, LongSupplier freeDiskBytes) {
        this.store = store;
        this.flushBytes = flushBytes;
        this.freeDiskBytes = freeDiskBytes;
    }

    /// Creates the rewriter for the completed copy.
    StoreRewriter successor(MapStore completed) {
        StoreRewriter next = new StoreRewriter(completed, flushBytes, freeDiskBytes);
        next.toleratedBytes = toleratedBytes;
        return next;
    }

    /// Takes one step if a copy is running or due. A copy that cannot be written is given up.
    ///
    /// @return the copy, if this step has completed it
    Optional<MapStore> onCommit(WriteBatch batch) {
        return advance(running -> running.commit(batch),
                MIN_STEP_BYTES + STEP_FACTOR * batch.sizeBytes());
    }

    /// Like [#onCommit], between two commits.
    Optional<MapStore> stepInBackground() {
        return advance(running -> { }, MIN_STEP_BYTES);
    }

    boolean isCopying() {
        return copy != null;
    }

    /// @param update brings a running copy up to date
    private Optional<MapStore> advance(Consumer<StoreCopy> update, long stepBytes) {
        try {
            if (copy != null) {
                update.accept(copy);
            } else if (!isDue()) {
                return Optional.empty();
            }
            return runStep(stepBytes);
        } catch (DamagedFile e) {
            throw e;
        } catch (StorageException e) {
            LOG.log(System.Logger.Level.WARNING, "MapDB cannot free its unused space: "
                    + e.getMessage() + "; check the disk, and then run defrag");
            toleratedBytes = store.unusedPageBytes();
            discardAfter(e);
            return Optional.empty();
        }
    }

    /// Whether a copy would free more than it writes. A disk without room for it is reported by
    /// [MapdbEngine#garbage()].
    private boolean isDue() {
        Sizes sizes = store.sizes();
        return store.unusedPageBytes() - toleratedBytes > sizes.inUseBytes() + flushBytes
                && freeDiskBytes.getAsLong() >= sizes.inUseBytes() + LOG_BYTES;
    }

    /// Makes a whole new copy. If that fails, the partial copy is deleted.
    ///
    /// @param closing polled before each step; true cancels the copy
    /// @throws IllegalStateException if the copy was cancelled
    MapStore copyAll(BooleanSupplier closing) {
        try {
            discard();
            while (!closing.getAsBoolean()) {
                Optional<MapStore> completed = runStep(flushBytes);
                if (completed.isPresent()) {
                    return completed.get();
                }
            }
            throw new IllegalStateException("the MapDB engine is closed");
        } catch (RuntimeException | Error e) {
            discardAfter(e);
            throw e;
        }
    }

    private Optional<MapStore> runStep(long bytes) {
        requireSpace(copy == null ? store.sizes().inUseBytes() : copy.remainingBytes());
        if (copy == null) {
            // The heap must hold the changed pages of both stores.
            copy = new StoreCopy(store, flushBytes / 4);
        }
        if (!copy.runStep(bytes)) {
            return Optional.empty();
        }
        MapStore completed = copy.complete();
        toleratedBytes = copy.overheadBytes();
        copy = null; // its files must not be discarded once it may have taken over
        return Optional.of(completed);
    }

    /// Stops a copy that could fill the disk, because the member stops if its log cannot be
    /// written.
    private void requireSpace(long copyBytes) {
        long needed = copyBytes + LOG_BYTES;
        long free = freeDiskBytes.getAsLong();
        if (free < needed) {
            throw new StorageException("the copy needs " + (needed >> 20) + " MiB of free space,"
                    + " but only " + (free >> 20) + " MiB are available", null);
        }
    }

    /// Deletes the running copy, if there is one.
    void discard() {
        StoreCopy running = copy;
        copy = null;
        if (running != null) {
            running.close();
            store.removeUnfinished();
        }
    }

    private void discardAfter(Throwable failure) {
        try {
            discard();
            store.removeUnfinished(); // the creation of the copy may have failed
        } catch (StorageException more) {
            failure.addSuppressed(more);
        }
    }
}
