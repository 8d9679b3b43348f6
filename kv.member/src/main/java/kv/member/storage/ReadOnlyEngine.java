package kv.member.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.wal.WalDirectory;

/// The engine with which a stopped member would start, opened without a change to its data
/// directory. If the plugin cannot open an engine read-only, a temporary copy is opened instead.
/// Used by one thread.
public final class ReadOnlyEngine implements AutoCloseable {

    private final StorageEngine engine;
    private final Optional<Path> temporaryCopy;

    private ReadOnlyEngine(StorageEngine engine, Optional<Path> temporaryCopy) {
        this.engine = engine;
        this.temporaryCopy = temporaryCopy;
    }

    /// Opens the engine. An engine that keeps no files is loaded from the member's snapshot, if
    /// there is one; an engine whose directory is missing is empty.
    ///
    /// @param directory usually from [DataDirectory#openReadOnly]
    /// @param log only read if a snapshot was being installed, or the engine keeps no files
    /// @param scratch an existing directory, below which a copy is made if one is needed
    /// @throws IOException if a file cannot be read, or the copy cannot be written
    /// @throws kv.api.spi.storage.StorageException if the engine is damaged
    @SuppressWarnings("try")
    public static ReadOnlyEngine open(DataDirectory directory, StorageProvider provider,
            StorageOptions options, WalDirectory log, Path scratch) throws IOException {
        EngineFiles found = new EngineFiles(DiskFiles.INSTANCE, directory, provider);
        Path place = found.currentDirectory(log);
        if (found.isDurable()) {
            Optional<StorageEngine> direct = !Files.notExists(place)
                    ? provider.openReadOnly(place, options) : Optional.of(new EmptyEngine());
            if (direct.isPresent()) {
                return new ReadOnlyEngine(direct.get(), Optional.empty());
            }
        }
        Path copy = Files.createTempDirectory(scratch, "kvd-engine-");
        StorageEngine engine = null;
        try {
            if (found.isDurable()) {
                copy(place, copy);
            }
            engine = provider.open(copy, options);
            if (!found.isDurable()) {
                found.loadNewestSnapshot(engine, log);
            }
            return new ReadOnlyEngine(engine, Optional.of(copy));
        } catch (IOException | RuntimeException | Error failed) {
            try (StorageEngine storageEngine = engine) {
                throw failed;
            } finally {
                DiskFiles.INSTANCE.deleteTree(copy);
            }
        }
    }

    /// Copies a directory tree without its permissions, because the original may be read-only.
    private static void copy(Path from, Path to) throws IOException {
        for (String name : DiskFiles.INSTANCE.list(from)) {
            Path file = from.resolve(name);
            if (Files.isDirectory(file)) {
                copy(file, Files.createDirectory(to.resolve(name)));
            } else {
                try (OutputStream out = Files.newOutputStream(to.resolve(name))) {
                    Files.copy(file, out);
                }
            }
        }
    }

    /// The engine, to which nothing may be committed.
    public StorageEngine engine() {
        return engine;
    }

    /// Closes the engine, and deletes the copy if there is one.
    @Override
    public void close() throws IOException {
        try {
            engine.close();
        } finally {
            if (temporaryCopy.isPresent()) {
                DiskFiles.INSTANCE.deleteTree(temporaryCopy.get());
            }
        }
    }
}
