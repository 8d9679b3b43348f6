package kv.daemon.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.storage.StorageProvider;
import kv.member.offline.takeover.MixedDirectoryCheck;
import kv.member.offline.takeover.ReturnInPlace;
import kv.member.offline.takeover.StrayDatabase;
import kv.member.storage.ReadOnlyEngine;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;

/// The data directory and the log of a stopped member of kvd or etcd, opened for reading. Nothing
/// is created or changed in them. Used by one thread.
///
/// @param directory holds a shared lock, if the directory has a lock file
public record StoppedDirectory(DataDirectory directory, WalDirectory log) implements AutoCloseable {

    private static final FileAccess FILES = DiskFiles.INSTANCE;

    /// Opens a directory.
    ///
    /// @param walDirectory directory of the log, if it is outside of the data directory
    /// @throws StoreRefusal if the directory is in use
    public static StoppedDirectory open(Path path, Optional<Path> walDirectory) throws IOException {
        // Unlike a test for existence, this tells a missing directory from a forbidden one.
        Files.newDirectoryStream(path.resolve("member")).close();
        ReturnInPlace.refuseUnfinished(FILES, path);
        DataDirectory directory = DataDirectory.openReadOnly(FILES, path);
        try {
            WalDirectory log =
                    WalDirectory.of(FILES, walDirectory.orElseGet(directory::walDirectory));
            SalvagedLog.requireUnused(log);
            return new StoppedDirectory(directory, log);
        } catch (RuntimeException | Error failed) {
            directory.close();
            throw failed;
        }
    }

    /// The path of etcd's database file, `member/snap/db`.
    public Path database() {
        return EtcdGuard.path(directory.root());
    }

    /// Whether etcd, and not kvd, was the last to write the directory. Once kvd has run in it,
    /// `member/snap/db` counts as etcd's only if it is not kvd's guard and has data, because
    /// `etcdctl defrag` of 3.4 creates an empty database.
    public boolean isEtcdDirectory() throws IOException {
        return directory.engine().isEmpty() ? EtcdGuard.hasEtcdDatabase(FILES, directory.root())
                : StrayDatabase.hasData(FILES, directory.root());
    }

    /// Finds the plugin of the storage engine that has written the directory.
    ///
    /// @throws StoreRefusal if the directory or its log does not belong to kvd
    public StorageProvider provider(EngineOptions options, Providers providers) throws IOException {
        Optional<StorageProvider> provider =
                directory.engine().map(engine -> options.provider(engine, providers));
        if (provider.isPresent()) {
            new MixedDirectoryCheck(FILES, directory, log, provider.get(), options.options())
                    .requireUnmixed();
        }
        if (isEtcdDirectory()) {
            throw new StoreRefusal(directory.root(), "is a data directory of etcd",
                    "use etcdutl, or start kvd on it once, which takes it over.");
        }
        return provider.orElseThrow(() ->
                new StoreRefusal(directory.root(), "contains no data of kvd", "check --data-dir."));
    }

    /// Opens the storage engine for reading.
    ///
    /// @throws StoreRefusal if the directory does not belong to kvd
    /// @throws kv.api.spi.storage.StorageException if the engine is damaged
    public ReadOnlyEngine engine(EngineOptions options, Providers providers) throws IOException {
        return ReadOnlyEngine.open(directory, provider(options, providers), options.options(), log,
                Path.of(System.getProperty("java.io.tmpdir")));
    }

    @Override
    public void close() {
        directory.close();
    }
}
