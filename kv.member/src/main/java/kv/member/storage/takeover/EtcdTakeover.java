package kv.member.storage.takeover;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.log.Log;
import kv.member.storage.LoadedSnapshot;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;

/// Converts the data directory of a stopped etcd member to one of kvd, when the server starts:
///
/// 1. Read and check etcd's files, and the free space.
/// 2. Load the database into a new storage engine.
/// 3. Keep etcd's log ([OriginalFiles]).
/// 4. Record the storage engine in the directory. From now on it belongs to kvd.
/// 5. Move etcd's other files.
///
/// After a crash or an error before step 4, the directory still belongs to etcd, and the next start
/// begins with step 1. After step 4, the next start completes step 5. Runs on the thread that
/// starts the server.
public final class EtcdTakeover {

    private static final Log LOG = Log.of(EtcdTakeover.class);
    private static final int STEPS = 10;

    private final FileAccess files;
    private final DataDirectory directory;
    private final WalDirectory log;
    private final StorageProvider provider;
    private final Runnable working;
    private final OriginalFiles original;

    private EtcdTakeover(FileAccess files, DataDirectory directory, WalDirectory log,
            StorageProvider provider, Runnable working) {
        this.files = files;
        this.directory = directory;
        this.log = log;
        this.provider = provider;
        this.working = working;
        this.original = new OriginalFiles(files, directory);
    }

    /// Takes the directory over if it belongs to etcd. Otherwise does nothing.
    ///
    /// @param log the log, which may be outside of the data directory
    /// @param provider opens the storage engine that kvd will use
    /// @param working called from time to time, since large data takes minutes
    /// @throws StoreRefusal if etcd's files are damaged, or kvd cannot use them; they are unchanged
    public static void run(FileAccess files, DataDirectory directory, WalDirectory log,
            StorageProvider provider, Runnable working) {
        EtcdTakeover takeover = new EtcdTakeover(files, directory, log, provider, working);
        if (!takeover.original.databaseInPlace()) {
            return;
        }
        try {
            if (directory.engine().isEmpty()) {
                takeover.load();
            }
            takeover.original.moveDatabase();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot take over the data directory of etcd", failed);
        }
        LOG.info("took over the data directory of an etcd member",
                "kept-files", DataDirectory.etcdOriginal(directory.root()));
    }

    private void load() throws IOException {
        requireDurableEngine();
        original.clear();
        EtcdMember member =
                new EtcdMemberReader(files, directory.snapDirectory(), log).read();
        Path place = directory.engineDirectory(provider.name());
        files.deleteTree(place);
        try {
            load(member, place);
            original.keepLog(log);
        } catch (RuntimeException | Error | IOException failed) {
            files.deleteTree(place);
            original.clear();
            throw failed;
        }
        directory.moveEngine(provider.name(), provider.name());
    }

    private void requireDurableEngine() {
        if (!provider.capabilities().contains(Capability.DURABLE)) {
            throw new StoreRefusal(directory.root(), "is the directory of an etcd member, but"
                    + " storage engine " + provider.name() + " does not store its data on disk",
                    "start with another --storage-engine.");
        }
    }

    private void load(EtcdMember member, Path place) throws IOException {
        try (BoltFile file = BoltFile.open(files, member.database())) {
            LOG.info("taking over the data directory of an etcd member",
                    "path", member.database(), "size-bytes", file.databaseBytes(),
                    "consistent-index", member.at().index(), "term", member.at().term());
            requireSpace(file.databaseBytes());
            Progress progress = new Progress(file.databaseBytes());
            file.check();
            files.createDurably(place);
            try (StorageEngine engine = provider.open(place, StorageOptions.small())) {
                EngineLoader.load(
                        file, engine, LoadedSnapshot.contents(file, member.members(), member.at()), progress::loaded);
            }
            files.syncDirectory(place);
        } catch (BoltDamage damaged) {
            throw DatabaseMark.unreadable(member.database(), damaged);
        }
    }

    private void requireSpace(long databaseBytes) throws IOException {
        long needed = databaseBytes + WalDirectory.SEGMENT_BYTES;
        long free = files.freeBytes(directory.root());
        if (free < needed) {
            throw new StoreRefusal(directory.root(), String.format(Locale.ROOT,
                    "has too little free space to take over etcd's data: %,d bytes are needed, %,d"
                            + " are free", needed, free),
                    "free space on that file system, or defragment the database with etcd first.");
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
