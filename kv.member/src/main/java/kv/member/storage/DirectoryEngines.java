package kv.member.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.consensus.RecoveredLog;
import kv.member.log.Log;
import kv.member.restore.PendingBump;
import kv.store.file.BrokenStore;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;

/// Storage engines in separate directories below the data directory. A record in the data directory
/// names the current one; it is replaced by a rename. So the directory of an open engine is never
/// moved.
///
/// At start, the engine that [EngineFiles] finds is opened read-only, because opening it for
/// writing may already delete files that a damaged engine no longer refers to. [#beginWriting]
/// makes it the current one, and deletes the others.
public final class DirectoryEngines implements Engines, AutoCloseable {

    /// Ends the name of a snapshot file that is being received.
    public static final String UNFINISHED = ".tmp";

    private static final Log LOG = Log.of(DirectoryEngines.class);

    private final FileAccess files;
    private final DataDirectory directory;
    private final StorageProvider provider;
    private final StorageOptions options;
    private final EngineFiles found;
    private final Path first;
    private final List<Opened> open = new ArrayList<>();
    private volatile StorageEngine current;
    /// The snapshot from which an engine without files was loaded.
    private Optional<WalPosition> source = Optional.empty();
    private boolean writing;
    private boolean closed;

    private record Opened(StorageEngine engine, Path files) {
    }

    private DirectoryEngines(FileAccess files, DataDirectory directory, StorageProvider provider,
            StorageOptions options, WalDirectory log) throws IOException {
        this.files = files;
        this.directory = directory;
        this.provider = provider;
        this.options = options;
        found = new EngineFiles(files, directory, provider);
        first = found.currentDirectory(log);
    }

    /// Opens the current engine for reading, and changes nothing until [#beginWriting]. Exceptions:
    /// the engine of a new member is created, and so is one that keeps no files; and a plugin that
    /// cannot open an engine read-only opens it for writing.
    ///
    /// @param log the log, whose snapshot records are read; it is not changed
    /// @throws IOException if the directory cannot be read
    /// @throws StoreRefusal if the engine was restored, and the log is from before that
    public static DirectoryEngines check(FileAccess files, DataDirectory directory,
            StorageProvider provider, StorageOptions options, WalDirectory log)
            throws IOException {
        var engines = new DirectoryEngines(files, directory, provider, options, log);
        try {
            engines.openFirst(log);
            engines.refuseLogFromBeforeRestore(log);
            return engines;
        } catch (IOException | RuntimeException | Error failed) {
            engines.close();
            throw failed;
        }
    }

    /// Opens the current engine for writing, for a caller that runs no member.
    ///
    /// @throws IOException if the directory cannot be read or changed
    /// @throws kv.store.file.StoreRefusal if the log is damaged or does not match the engine;
    ///        nothing was changed
    public static DirectoryEngines open(FileAccess files, DataDirectory directory,
            StorageProvider provider, StorageOptions options, WalDirectory log)
            throws IOException {
        DirectoryEngines engines = check(files, directory, provider, options, log);
        try {
            RecoveredLog.compare(log, engines.current());
            engines.beginWriting();
            return engines;
        } catch (IOException | RuntimeException | Error failed) {
            engines.close();
            throw failed;
        }
    }

    /// Checks the engine against the log, as the opening of the member does later.
    ///
    /// @throws StoreRefusal if they do not fit together
    public void compareWith(WalDirectory wal) {
        RecoveredLog.compare(wal, current());
    }

    private void openFirst(WalDirectory log) throws IOException {
        if (!durable()) {
            current = open(first);
            source = found.loadNewestSnapshot(current, log);
            return;
        }
        Optional<StorageEngine> readOnly = files.exists(first)
                ? provider.openReadOnly(first, options)
                : Optional.<StorageEngine>of(new EmptyEngine()).filter(engine -> log.holdsLog());
        current = readOnly.isPresent() ? remember(new ReopenableEngine(readOnly.get()), first)
                : open(first);
    }

    /// A restore without `--wal-dir` writes its log into the data directory. The former log may
    /// have the same ids and fit the restored engine, and its entries would be applied again.
    private void refuseLogFromBeforeRestore(WalDirectory log) {
        WalDirectory own = WalDirectory.of(files, directory.walDirectory());
        if (own.path().equals(log.path().toAbsolutePath().normalize()) || !own.holdsLog()) {
            return;
        }
        WalPosition applied = RecoveredLog.appliedTo(current);
        // Neither the engine nor its own log has got beyond the restore.
        boolean restored =
                applied.term() == 1 || PendingBump.isAt(applied, RecoveredLog.confState(current));
        if (restored && SalvagedLog.read(own).lastPosition().index() <= applied.index()
                && SalvagedLog.read(log).lastPosition().index() > applied.index()) {
            throw new StoreRefusal(log.path(), "is not the log of the restored member",
                    "move it away, and move " + own.path() + " to its place. Only if it began as"
                            + " a copy of that directory, delete that one instead.");
        }
    }

    @Override
    public void beginWriting() throws IOException {
        if (writing) {
            return;
        }
        writing = true;
        // These names have selected the engine, and a killed process may not have synced them.
        files.syncDirectory(directory.snapDirectory());
        if (current instanceof ReopenableEngine starting) {
            files.createDurably(first);
            starting.reopen(() -> provider.open(first, options));
        }
        if (!first.equals(directory.engineDirectory(provider.name()))) {
            directory.moveEngine(provider.name(), first.getFileName().toString());
        }
        deleteOtherEngines();
        deleteSnapshotsBut(source);
    }

    @Override
    public boolean durable() {
        return found.isDurable();
    }

    @Override
    public String name(StorageEngine engine) {
        synchronized (open) {
            return open.stream().filter(opened -> opened.engine() == engine).findFirst()
                    .orElseThrow().files().getFileName().toString();
        }
    }

    /// Name of the file of a snapshot at this position in the log.
    public static String fileName(WalPosition at) {
        return EngineFiles.snapshotName(at);
    }

    private StorageEngine open(Path place) throws IOException {
        files.createDurably(place);
        return remember(provider.open(place, options), place);
    }

    private StorageEngine remember(StorageEngine engine, Path place) {
        synchronized (open) {
            open.add(new Opened(engine, place));
        }
        return engine;
    }

    /// Deletes the files of incomplete and replaced engines.
    private void deleteOtherEngines() throws IOException {
        for (String name : files.list(directory.memberDirectory())) {
            if (found.isEngine(name) && !name.equals(first.getFileName().toString())) {
                files.deleteTree(directory.memberDirectory().resolve(name));
                // Without its snapshot's file, a remainder of the engine would count as complete.
                files.syncDirectory(directory.memberDirectory());
            }
        }
    }

    /// Deletes received snapshots, complete or not. Files with other names are not kvd's.
    private void deleteSnapshotsBut(Optional<WalPosition> kept) throws IOException {
        String keptName = kept.map(DirectoryEngines::fileName).orElse("");
        for (String name : files.list(directory.snapDirectory())) {
            String finished = name.endsWith(UNFINISHED)
                    ? name.substring(0, name.length() - UNFINISHED.length()) : name;
            if (EngineFiles.snapshotPosition(finished).isPresent() && !name.equals(keptName)) {
                files.delete(directory.snapDirectory().resolve(name));
            }
        }
    }

    @Override
    public StorageEngine current() {
        return current;
    }

    @Override
    public synchronized StorageEngine prepare(WalPosition at) throws IOException {
        if (closed) {
            throw new IOException("the member has stopped");
        }
        Path place = found.engineDirectoryAt(at);
        files.deleteTree(place);
        files.createDirectories(place); // `filled` makes its name durable
        return open(place);
    }

    @Override
    public void filled(WalPosition at) throws IOException {
        files.syncDirectory(directory.memberDirectory());
        if (durable()) {
            files.delete(found.snapshotFileAt(at));
            files.syncDirectory(directory.snapDirectory());
        }
    }

    @Override
    public void adopt(WalPosition at) {
        if (durable()) {
            directory.moveEngine(provider.name(),
                    found.engineDirectoryAt(at).getFileName().toString());
            return;
        }
        try {
            deleteSnapshotsBut(Optional.of(at));
        } catch (IOException failed) {
            throw BrokenStore.naming(directory.snapDirectory(), failed);
        }
    }

    @Override
    public synchronized void discard(WalPosition at) {
        Path place = found.engineDirectoryAt(at);
        try {
            close(opened -> opened.files().equals(place));
        } catch (StorageException broken) {
            LOG.warn("failed to close a discarded storage engine", "error", broken.getMessage());
        }
        try {
            // Without the snapshot's file, a remainder of the engine would count as complete.
            files.deleteTree(place);
            files.syncDirectory(directory.memberDirectory());
            files.delete(found.snapshotFileAt(at));
        } catch (IOException failed) {
            throw BrokenStore.naming(place, failed);
        }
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

    /// Closes all engines. Their files stay. A stop does not await the thread that receives a
    /// snapshot, so this waits while that thread opens or discards its engine.
    @Override
    public synchronized void close() {
        closed = true;
        synchronized (open) {
            open.forEach(opened -> opened.engine().close());
            open.clear();
        }
    }
}
