package kv.member.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kv.api.spi.storage.StorageEngine;
import kv.member.consensus.RecoveredLog;
import kv.member.log.Log;
import kv.store.file.BrokenStore;
import kv.store.file.CheckedFile;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.IndexCheckpoint;
import kv.store.mvcc.MvccStore;
import kv.store.restore.SavedIndex;
import kv.store.restore.SavedIndexOrigin;
import kv.store.rows.RowCount;

/// The file `member/keys.index`, which holds the [SavedIndex]. No failure of it keeps a member from
/// starting, running or stopping. Used by one thread at a time: the one that starts or stops the
/// member, and in between those of the [KeyIndexSaver].
///
/// Earlier releases use the same name, and delete the file when they start.
public final class IndexFile {

    private static final Log LOG = Log.of(IndexFile.class);

    /// Reading all rows of a smaller store takes a fraction of a second.
    private static final long MIN_STORE_BYTES = 16L << 20;

    private final FileAccess files;
    private final Path path;
    private final Path unfinished;
    private final Engines engines;
    private String member;
    /// That of the file; empty if there is none that the next start could use.
    private Optional<SavedIndexOrigin> origin = Optional.empty();
    private RowCount startRows = RowCount.NONE;
    /// Whether the log may be synced, which must not wait while the disk frees a large file.
    private boolean running;

    /// Refers to the file in a data directory.
    public IndexFile(FileAccess files, Path dataDirectory, Engines engines) {
        this.files = files;
        this.engines = engines;
        path = DataDirectory.savedIndex(dataDirectory);
        unfinished = DataDirectory.unfinishedIndex(dataDirectory);
    }

    /// Reads the index of the engine with which the member starts. Called first.
    ///
    /// @return empty if the index must be built from the engine
    public Optional<SavedIndex> read(RecoveredLog log, MemoryPlan plan) {
        member = Long.toHexString(log.clusterId()) + "/" + Long.toHexString(log.memberId());
        StorageEngine engine = engines.current();
        try {
            if (files.exists(path)) {
                SavedIndex saved =
                        SavedIndex.read(new CheckedFile(files, path), engine, owner(engine), plan);
                origin = Optional.of(saved.origin());
                startRows = saved.later();
                LOG.info("loaded the saved key index",
                        "path", path, "later-rows", saved.later().rows());
                return Optional.of(saved);
            }
        } catch (IOException unusable) {
            LOG.warn("ignored the saved key index", "path", path, "error", unusable.getMessage());
        }
        long sizeBytes = engine.sizes().totalBytes();
        if (sizeBytes >= MIN_STORE_BYTES) {
            LOG.info("building the key index from all stored rows", "size-bytes", sizeBytes);
        }
        return Optional.empty();
    }

    /// Deletes what the start has not used, or the next one cannot use.
    public void beginWriting() {
        delete(unfinished);
        if (origin.isEmpty()) {
            delete(path);
        }
        running = true;
    }

    /// Saves the index of a large store whose loops have ended without a failure.
    public void save(MvccStore store) {
        running = false;
        discard();
        origin = origin.filter(origin -> files.exists(path));
        Optional<IndexCheckpoint> newest = checkpoint(store);
        newest.ifPresent(state -> deleteIfUseless(state.origin()));
        Optional<IndexCheckpoint> last = newest.filter(IndexCheckpoint::isCommitted)
                .filter(state -> !has(state.origin()) && store.sizeBytes() >= MIN_STORE_BYTES);
        if (last.isPresent() && write(last.get(), 0, () -> false)) {
            adopt(last.get());
        }
    }

    /// Deletes the file, so that the next start reads all rows, and finds any damage in them.
    public void delete() {
        origin = Optional.empty();
        delete(path);
    }

    private void delete(Path file) {
        try {
            if (running) {
                files.deleteGradually(file);
            } else {
                files.delete(file);
            }
        } catch (IOException failed) {
            LOG.warn("could not delete the saved key index",
                    "path", file, "error", failed.getMessage());
        }
    }

    /// The newest state of the store; empty if it cannot be saved.
    Optional<IndexCheckpoint> checkpoint(MvccStore store) {
        return engines.durable() ? store.checkpoint(this::owner) : Optional.empty();
    }

    private String owner(StorageEngine engine) {
        return member + "/" + engines.name(engine);
    }

    /// Whether a start from this state could use the file.
    private boolean serves(SavedIndexOrigin state) {
        return origin.filter(saved -> saved.owner().equals(state.owner())
                && !saved.isInvalidatedBy(state.compactRevision())).isPresent();
    }

    /// Deletes a file that a compaction or a snapshot has made useless for this state.
    ///
    /// @return whether there was one
    boolean deleteIfUseless(SavedIndexOrigin state) {
        boolean useless = origin.isPresent() && !serves(state);
        if (useless) {
            delete();
        }
        return useless;
    }

    /// Whether the file serves this state, and was written after its newest compaction.
    boolean followsCompaction(SavedIndexOrigin state) {
        return serves(state) && origin.orElseThrow().compactRevision() == state.compactRevision();
    }

    /// Whether the file has the same versions as this state.
    boolean has(SavedIndexOrigin state) {
        return followsCompaction(state) && origin.orElseThrow().revision() == state.revision();
    }

    /// The rows that this start has read besides the file.
    RowCount startRows() {
        return startRows;
    }

    /// Writes the next file beside the current one.
    ///
    /// @param freeBytes the room that the disk must have
    /// @return false if there is no such file
    boolean write(IndexCheckpoint state, long freeBytes, BooleanSupplier canceled) {
        try {
            if (files.freeBytes(path.getParent()) < freeBytes) {
                throw new IOException("the disk is nearly full");
            }
            return state.write(new CheckedFile(files, unfinished), canceled);
        } catch (IOException failed) {
            warn(failed);
            return false;
        }
    }

    /// Replaces the current file by the next one. The engine must have synced its state.
    ///
    /// @return whether it succeeded
    boolean adopt(IndexCheckpoint state) {
        try {
            files.replaceGradually(unfinished, path);
            origin = Optional.of(state.origin());
            files.syncDirectory(path.getParent());
            LOG.debug("saved the key index", "path", path, "revision", state.origin().revision());
            return true;
        } catch (IOException | BrokenStore failed) {
            warn(failed);
            discard();
            return false;
        }
    }

    /// Deletes the next file.
    void discard() {
        delete(unfinished);
    }

    private void warn(Throwable failed) {
        LOG.warn("could not save the key index; the next start takes longer",
                "path", path, "error", failed.getMessage());
    }
}
