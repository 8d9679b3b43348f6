package kv.member.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;

/// Storage engines in separate directories below the data directory. A record in the data directory
/// names the current one; it is replaced by a rename. So the directory of an open engine is never
/// moved.
///
/// At start, the directory that [EngineFiles] finds becomes the current one. The others are
/// deleted.
public final class DirectoryEngines implements Engines, AutoCloseable {

    private final FileAccess files;
    private final DataDirectory directory;
    private final StorageProvider provider;
    private final StorageOptions options;
    private final EngineFiles found;
    private final StorageEngine current;
    private final List<Opened> open = new ArrayList<>();

    private record Opened(StorageEngine engine, Path files) {
    }

    private DirectoryEngines(FileAccess files, DataDirectory directory, StorageProvider provider,
            StorageOptions options, WalDirectory log) throws IOException {
        this.files = files;
        this.directory = directory;
        this.provider = provider;
        this.options = options;
        found = new EngineFiles(files, directory, provider);
        Path place = found.current(log);
        if (!place.equals(directory.engineDirectory(provider.name()))) {
            directory.moveEngine(provider.name(), place.getFileName().toString());
        }
        current = open(place);
        if (!durable()) {
            Optional<WalPosition> loaded = found.refill(current, log);
            if (loaded.isPresent()) {
                deleteFilesBut(fileName(loaded.get()));
            }
        }
        deleteAllBut(place.getFileName().toString());
    }

    /// Opens the current engine, after completing an interrupted replacement.
    ///
    /// @param log the log, whose snapshot records are read; it is not changed
    /// @throws IOException if the directory cannot be read or changed
    public static DirectoryEngines open(FileAccess files, DataDirectory directory,
            StorageProvider provider, StorageOptions options, WalDirectory log)
            throws IOException {
        return new DirectoryEngines(files, directory, provider, options, log);
    }

    @Override
    public boolean durable() {
        return found.durable();
    }

    /// Name of the file of a snapshot at this position in the log.
    public static String fileName(WalPosition at) {
        return EngineFiles.snapshotName(at);
    }

    private StorageEngine open(Path place) throws IOException {
        files.createDurably(place);
        StorageEngine engine = provider.open(place, options);
        synchronized (open) {
            open.add(new Opened(engine, place));
        }
        return engine;
    }

    /// Deletes the files of incomplete and replaced engines.
    private void deleteAllBut(String kept) throws IOException {
        for (String name : files.list(directory.memberDirectory())) {
            if (found.isEngine(name) && !name.equals(kept)) {
                files.deleteTree(directory.memberDirectory().resolve(name));
            }
        }
        if (durable()) {
            deleteFilesBut("");
        }
    }

    private void deleteFilesBut(String kept) throws IOException {
        for (String name : files.list(directory.snapDirectory())) {
            if (!name.equals(kept) && name.matches("[0-9a-f]+-[0-9a-f]+\\.snap\\.db.*")) {
                files.delete(directory.snapDirectory().resolve(name));
            }
        }
    }

    @Override
    public StorageEngine current() {
        return current;
    }

    @Override
    public StorageEngine prepare(WalPosition at, Consumer<StorageEngine> fill) throws IOException {
        Path place = found.engineAt(at);
        files.deleteTree(place);
        StorageEngine engine = open(place);
        try {
            fill.accept(engine);
        } catch (RuntimeException | Error failed) {
            discard(at);
            throw failed;
        }
        files.syncDirectory(place);
        files.syncDirectory(directory.memberDirectory());
        return engine;
    }

    @Override
    public void adopt(WalPosition at) {
        if (durable()) {
            directory.moveEngine(provider.name(), found.engineAt(at).getFileName().toString());
            return;
        }
        try {
            deleteFilesBut(fileName(at));
        } catch (IOException failed) {
            throw BrokenStore.naming(directory.snapDirectory(), failed);
        }
    }

    @Override
    public void discard(WalPosition at) {
        Path place = found.engineAt(at);
        close(opened -> opened.files().equals(place));
    }

    @Override
    public void retire(StorageEngine replaced) {
        close(opened -> opened.engine() == replaced);
    }

    private void close(Predicate<Opened> which) {
        List<Opened> closing;
        synchronized (open) {
            closing = open.stream().filter(which).toList();
            open.removeAll(closing);
        }
        for (Opened opened : closing) {
            opened.engine().close();
            try {
                files.deleteTree(opened.files());
            } catch (IOException failed) {
                throw BrokenStore.naming(opened.files(), failed);
            }
        }
    }

    /// Closes all engines. Their files stay.
    @Override
    public void close() {
        synchronized (open) {
            open.forEach(opened -> opened.engine().close());
            open.clear();
        }
    }
}
