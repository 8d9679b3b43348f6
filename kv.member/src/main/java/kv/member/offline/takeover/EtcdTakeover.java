package kv.member.offline.takeover;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.log.Log;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader;
import kv.store.file.DataDirectory;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;

/// Makes a data directory one of kvd when the server starts, in two phases. Between them, the
/// server opens the member and makes all its other checks.
///
/// [#prepare] adds files to a directory of etcd, and [#close()] removes them if the start is
/// refused:
///
/// 1. Read and check etcd's files, and the free space ([TakeoverPlan]).
/// 2. Load the database into a new storage engine.
/// 3. Keep etcd's log ([OriginalFiles]). What an earlier takeover has kept gets another name.
///
/// [#commit()] converts it. Every other directory only gets the guard.
///
/// 4. Keep the database, and put the guard in its place. From now on etcd does not start.
/// 5. Record the storage engine in the directory. From now on it belongs to kvd.
/// 6. Move etcd's other files.
///
/// After a crash before step 5, the next start reverts step 4 and begins with step 1. After step 5,
/// it completes step 6. Runs on the thread that starts the server; any thread may close it.
public final class EtcdTakeover implements AutoCloseable {

    private static final Log LOG = Log.of(EtcdTakeover.class);
    private static final int STEPS = 10;

    private final FileAccess files;
    private final DataDirectory directory;
    private final StorageProvider provider;
    private final StorageOptions options;
    private final Runnable working;
    private final OriginalFiles original;
    /// Whether the directory belonged to etcd at the start.
    private boolean pending;
    /// Whether the places of the storage engine and of the kept files are this takeover's.
    private boolean loading;
    /// The new name of the files that an earlier takeover has kept.
    private Optional<Path> earlierFiles = Optional.empty();
    private boolean closed;

    private EtcdTakeover(FileAccess files, DataDirectory directory, StorageProvider provider,
            StorageOptions options, Runnable working) {
        this.files = files;
        this.directory = directory;
        this.provider = provider;
        this.options = options;
        this.working = working;
        this.original = new OriginalFiles(files, directory.root());
    }

    /// Runs both phases, for a caller that has nothing to check between them.
    public static void run(FileAccess files, DataDirectory directory, WalDirectory log,
            StorageProvider provider, Runnable working) {
        try (EtcdTakeover takeover =
                prepare(files, directory, log, provider, StorageOptions.small(), working)) {
            takeover.commit();
        }
    }

    /// Checks whose directory it is, and loads the storage engine if it is etcd's.
    ///
    /// @param log the log, which may be outside of the data directory
    /// @param provider opens the storage engine that kvd will use
    /// @param options its sizes and settings
    /// @param working called from time to time, since large data takes minutes
    /// @throws StoreRefusal if kvd cannot use the directory; etcd's files are unchanged
    public static EtcdTakeover prepare(FileAccess files, DataDirectory directory, WalDirectory log,
            StorageProvider provider, StorageOptions options, Runnable working) {
        EtcdTakeover takeover = new EtcdTakeover(files, directory, provider, options, working);
        try {
            takeover.prepare(log);
            return takeover;
        } catch (IOException failed) {
            takeover.close();
            throw new UncheckedIOException("cannot take over the data directory of etcd", failed);
        } catch (RuntimeException | Error failed) {
            takeover.close();
            throw failed;
        }
    }

    private void prepare(WalDirectory log) throws IOException {
        if (directory.engine().isEmpty()) {
            original.restoreDatabase();
            pending = EtcdGuard.hasEtcdDatabase(files, directory.root());
        }
        if (pending) {
            load(log);
            return;
        }
        if (directory.engine().isPresent() || !log.holdsLog()) {
            // A record that was lost is written again only when the engine has been checked.
            directory.claimEngine(provider.name());
        }
        new MixedDirectoryCheck(files, directory, log, provider, options).requireUnmixed();
    }

    private void load(WalDirectory log) throws IOException {
        TakeoverPlan plan = TakeoverPlan.read(files, directory.root(), log, provider, false);
        earlierFiles = original.retireIfFinished();
        loading = true;
        deleteLoaded();
        plan.requireSpace(files, directory.root());
        load(plan.member(), directory.engineDirectory(provider.name()));
        original.keepLog(log);
    }

    private void load(EtcdMember member, Path place) throws IOException {
        try (BoltFile file = BoltFile.open(files, member.database())) {
            LOG.info("taking over the data directory of an etcd member",
                    "path", member.database(), "size-bytes", file.databaseBytes(),
                    "consistent-index", member.at().index(), "term", member.at().term());
            Progress progress = new Progress(file.databaseBytes());
            file.check();
            files.createDurably(place);
            try (StorageEngine engine = provider.open(place, options)) {
                EngineLoader.load(file, engine, member.contents(file), progress::loaded);
            }
            files.syncDirectory(place);
        } catch (BoltDamage damaged) {
            throw DatabaseMark.unreadable(member.database(), damaged);
        }
    }

    private void deleteLoaded() throws IOException {
        files.deleteTree(directory.engineDirectory(provider.name()));
        files.delete(DataDirectory.savedIndex(directory.root()));
        original.clear();
    }

    /// Converts a directory of etcd, and guards any other. Called when nothing can refuse the start
    /// any more, and before the member votes or applies an entry. Durable on return.
    public synchronized void commit() {
        if (closed) {
            throw new IllegalStateException("stopped while starting");
        }
        try {
            // Earlier releases recorded the engine before they moved the database.
            if (pending || StrayDatabase.hasData(files, directory.root())) {
                original.replaceDatabase();
            }
            EtcdGuard.write(files, directory.root());
            directory.claimEngine(provider.name());
            if (original.complete()) {
                LOG.info("took over the data directory of an etcd member",
                        "kept-files", DataDirectory.etcdOriginal(directory.root()));
            }
            earlierFiles.ifPresent(path ->
                    LOG.info("renamed the files that an earlier takeover has kept", "path", path));
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot make this a data directory of kvd", failed);
        }
    }

    /// If the directory still belongs to etcd, removes all that kvd has added. The storage engine
    /// must be closed.
    @Override
    public synchronized void close() {
        boolean abandoned = !closed && pending && directory.engine().isEmpty();
        closed = true;
        try {
            if (abandoned && loading) {
                original.restoreDatabase();
                deleteLoaded();
            }
            if (abandoned && earlierFiles.isPresent()) {
                original.reinstate(earlierFiles.get());
            }
        } catch (IOException failed) {
            LOG.warn("cannot remove the files of an abandoned takeover", "error", failed);
        }
    }

    /// Logs the progress after each tenth of a large database.
    private final class Progress {

        private static final long MIN_STEP_BYTES = 64L << 20;

        private final long totalBytes;
        private long nextBytes;

        Progress(long totalBytes) {
            this.totalBytes = totalBytes;
            nextBytes = step();
            working.run();
        }

        private long step() {
            return Math.max(MIN_STEP_BYTES, totalBytes / STEPS);
        }

        void loaded(long bytes) {
            if (bytes >= nextBytes) {
                nextBytes = bytes + step();
                LOG.info("loading etcd's database",
                        "loaded-bytes", bytes, "size-bytes", totalBytes);
                working.run();
            }
        }
    }
}
