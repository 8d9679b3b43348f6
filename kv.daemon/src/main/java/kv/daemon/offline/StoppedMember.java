package kv.daemon.offline;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.storage.StorageEngine;
import kv.daemon.backup.Providers;
import kv.member.storage.DirectoryEngines;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;

/// The data directory of a stopped kvd member, locked, with its storage engine. Used by one thread.
final class StoppedMember implements AutoCloseable {

    private final DataDirectory directory;
    private final DirectoryEngines engines;
    private final WalDirectory log;

    private StoppedMember(DataDirectory directory, DirectoryEngines engines, WalDirectory log) {
        this.directory = directory;
        this.engines = engines;
        this.log = log;
    }

    /// Opens a directory.
    ///
    /// @param walDirectory directory of the log, if it is outside of the data directory
    /// @throws StoreRefusal if the directory is in use or does not belong to kvd
    static StoppedMember open(Path path, Optional<Path> walDirectory, EngineOptions options,
            Providers providers) throws IOException {
        FileAccess files = DiskFiles.INSTANCE;
        if (!files.exists(path.resolve("member"))) {
            throw new NoSuchFileException(path.resolve("member").toString());
        }
        DataDirectory directory = DataDirectory.open(files, path);
        try {
            String engine = directory.engine().orElseThrow(() -> foreign(directory));
            WalDirectory log = WalDirectory.of(
                    files, walDirectory.orElseGet(directory::walDirectory));
            return new StoppedMember(directory, DirectoryEngines.open(files, directory,
                    options.provider(engine, providers), options.options(), log), log);
        } catch (RuntimeException | Error | IOException failed) {
            directory.close();
            throw failed;
        }
    }

    private static StoreRefusal foreign(DataDirectory directory) {
        return DiskFiles.INSTANCE.exists(directory.snapDirectory().resolve("db"))
                ? new StoreRefusal(directory.root(), "is a data directory of etcd",
                        "use etcdutl, or start kvd on it once, which takes it over.")
                : new StoreRefusal(directory.root(), "contains no data of kvd",
                        "check --data-dir.");
    }

    /// The data directory.
    DataDirectory directory() {
        return directory;
    }

    /// The storage engine.
    StorageEngine engine() {
        return engines.current();
    }

    /// The directory of the log.
    WalDirectory log() {
        return log;
    }

    @Override
    public void close() {
        engines.close();
        directory.close();
    }
}
