package kv.member.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.storage.StorageEngine;
import kv.member.log.Log;
import kv.store.file.CheckedFile;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.mvcc.MvccStore;
import kv.store.restore.SavedIndex;

/// The file `member/keys.index`, which holds the [SavedIndex] while a member is stopped. No failure
/// of it keeps a member from starting or stopping. Used by the thread that does either.
public final class IndexFile {

    private static final Log LOG = Log.of(IndexFile.class);

    /// Reading all rows of a smaller store takes a fraction of a second.
    private static final long MIN_STORE_BYTES = 16L << 20;

    private final CheckedFile file;

    /// Refers to the file in a data directory.
    public IndexFile(FileAccess files, Path dataDirectory) {
        file = new CheckedFile(files, DataDirectory.savedIndex(dataDirectory));
    }

    /// Reads the index.
    ///
    /// @return empty if the index must be built from the engine
    public Optional<SavedIndex> read(StorageEngine engine) {
        Optional<SavedIndex> saved = Optional.empty();
        try {
            if (file.files().exists(file.path())) {
                saved = Optional.of(SavedIndex.read(file, engine));
                LOG.info("loaded the saved key index", "path", file.path());
            }
        } catch (IOException unusable) {
            LOG.warn("ignored the saved key index",
                    "path", file.path(), "error", unusable.getMessage());
        }
        long sizeBytes = engine.sizes().totalBytes();
        if (saved.isEmpty() && sizeBytes >= MIN_STORE_BYTES) {
            LOG.info("building the key index from all stored rows", "size-bytes", sizeBytes);
        }
        return saved;
    }

    /// Saves the index of a large store whose loops have ended without a failure.
    public void save(MvccStore store) {
        try {
            if (store.sizeBytes() >= MIN_STORE_BYTES) {
                store.saveIndex(file);
            }
        } catch (IOException failed) {
            LOG.warn("could not save the key index; the next start takes longer",
                    "path", file.path(), "error", failed.getMessage());
        }
    }

    /// Deletes the file, because the first commit outdates it.
    public void delete() {
        try {
            file.files().delete(file.path());
        } catch (IOException failed) {
            LOG.warn("could not delete the saved key index",
                    "path", file.path(), "error", failed.getMessage());
        }
    }
}
