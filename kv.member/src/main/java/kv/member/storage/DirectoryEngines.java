package kv.member.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.cluster.ConfStates;
import kv.raft.model.SnapshotMeta;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;

/// Storage engines in separate directories below the data directory. A record in the data directory
/// names the current one; it is replaced by a rename. So the directory of an open engine is never
/// moved.
///
/// ```
///   member/rocksdb/                      the first engine of the member
///   member/rocksdb.<index>-<term>/       loaded from a snapshot; used once the record names it
///   member/snap/<index>-<term>.snap.db   an engine without files is loaded from this at start
/// ```
///
/// At start, an engine directory becomes the current one if it was loaded completely, the log has a
/// snapshot record for its position, and it is newer than the current one. All others are deleted.
public final class DirectoryEngines implements Engines, AutoCloseable {

    private static final String SNAPSHOT = ".snap.db";

    private final FileAccess files;
    private final DataDirectory directory;
    private final StorageProvider provider;
    private final StorageOptions options;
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
        complete(log);
        Path place = directory.engineDirectory(provider.name());
        current = open(place);
        if (!durable()) {
            refill(log);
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
        return provider.capabilities().contains(Capability.DURABLE);
    }

    private void complete(WalDirectory log) throws IOException {
        long counts = position(directory.engineDirectory(provider.name()).getFileName().toString())
                .map(WalPosition::index).orElse(0L);
        Optional<WalPosition> newest = newest(
                files.list(directory.memberDirectory()).stream().map(this::position)
                        .filter(at -> at.isPresent() && at.get().index() > counts)
                        .filter(at -> filled(at.get())), log);
        if (durable() && newest.isPresent()) {
            directory.moveEngine(provider.name(), name(newest.get()));
        }
    }

    /// Whether an engine was loaded completely. If it was, its snapshot file is deleted. A snapshot
    /// record in the log does not prove that, because the member may have reached the same position
    /// through normal entries.
    private boolean filled(WalPosition at) {
        return !files.exists(directory.snapDirectory().resolve(fileName(at)));
    }

    private static Optional<WalPosition> newest(
            Stream<Optional<WalPosition>> found, WalDirectory log) {
        return found.flatMap(Optional::stream)
                .filter(at -> Wal.findSnapshot(log, at).isPresent())
                .max(Comparator.comparingLong(WalPosition::index));
    }

    /// If the engine keeps no files and the log begins with a snapshot, loads the newest snapshot
    /// into it.
    private void refill(WalDirectory log) throws IOException {
        Optional<WalPosition> newest = newest(files.list(directory.snapDirectory()).stream()
                .filter(name -> name.endsWith(SNAPSHOT))
                .map(name -> SnapshotName.parse(
                        name.substring(0, name.length() - SNAPSHOT.length()))), log);
        if (newest.isEmpty()) {
            return;
        }
        WalPosition at = newest.get();
        WalSnapshot record = Wal.findSnapshot(log, at).orElseThrow();
        LoadedSnapshot.load(files, directory.snapDirectory().resolve(fileName(at)), current,
                new SnapshotMeta(at.index(), at.term(), ConfStates.decode(record.confState())));
        deleteFilesBut(fileName(at));
    }

    /// Name of the file of a snapshot at this position in the log.
    public static String fileName(WalPosition at) {
        return SnapshotName.of(at) + SNAPSHOT;
    }

    private String name(WalPosition at) {
        return provider.name() + "." + SnapshotName.of(at);
    }

    private Optional<WalPosition> position(String name) {
        String prefix = provider.name() + ".";
        return name.startsWith(prefix)
                ? SnapshotName.parse(name.substring(prefix.length())) : Optional.empty();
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
            boolean engine = name.equals(provider.name()) || position(name).isPresent();
            if (engine && !name.equals(kept)) {
                files.deleteTree(directory.memberDirectory().resolve(name));
            }
        }
        if (durable()) {
            deleteFilesBut("");
        }
    }

    private void deleteFilesBut(String kept) throws IOException {
        for (String name : files.list(directory.snapDirectory())) {
            if (!name.equals(kept)) {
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
        Path place = directory.memberDirectory().resolve(name(at));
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
            directory.moveEngine(provider.name(), name(at));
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
        Path place = directory.memberDirectory().resolve(name(at));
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
