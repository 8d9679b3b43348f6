package kv.plugin.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.process.OpenFileLimit;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.EngineSizes;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.Table;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Opens a directory as a RocksDB database. The module `rocksdbjni` needs native access.
public final class RocksProvider implements StorageProvider {

    private static final String CURRENT = "CURRENT";
    private static final int MAJOR_VERSION = 11;
    private static final int MINOR_VERSION = 8;

    /// Loads the library once. After a failure, RocksDB would answer each further attempt with a
    /// timeout, which hides the cause.
    private static final class NativeLibrary {

        static final Optional<LinkageError> FAILURE = load();

        private static Optional<LinkageError> load() {
            try {
                RocksDB.loadLibrary();
                return Optional.empty();
            } catch (UnsatisfiedLinkError e) {
                return Optional.of(e);
            } catch (RuntimeException e) {
                return Optional.of(new UnsatisfiedLinkError(e.getCause() == null
                        ? e.getMessage() : e.getMessage() + ": " + e.getCause()));
            }
        }
    }

    @Override
    public String name() {
        return "rocksdb";
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.of(
                Capability.DURABLE,
                Capability.PREFIX_WITHOUT_SYNC,
                Capability.ONLINE_DEFRAGMENT,
                Capability.NATIVE_ACCESS);
    }

    @Override
    public boolean acceptsDirectoryAlias() {
        return true;
    }

    @Override
    public StorageEngine open(Path directory, StorageOptions given) {
        StorageOptions options = EngineSizes.apply(given);
        options.requireNoSettings(name());
        requireWhole(directory);
        loadLibrary();
        return open(directory, options, false, DiskHeadroom.of(directory));
    }

    @Override
    public Optional<StorageEngine> openReadOnly(Path directory, StorageOptions given) {
        StorageOptions options = EngineSizes.apply(given);
        options.requireNoSettings(name());
        requireWhole(directory);
        loadLibrary();
        return Optional.of(isUnfinished(directory) ? new EmptyEngine()
                : open(directory, options, true, DiskHeadroom.of(directory)));
    }

    static StorageEngine open(
            Path directory, StorageOptions options, boolean readOnly, DiskHeadroom room) {
        boolean create = !readOnly && EmptyDatabase.canCreateIn(directory);
        RocksSettings settings = new RocksSettings(
                options, readOnly, openFiles(directory, readOnly), room.scale(), create);
        List<ColumnFamilyHandle> families = new ArrayList<>();
        String path = directory.toString();
        RocksDB db = null;
        try {
            if (create) {
                EmptyDatabase.write(directory, settings);
            }
            db = readOnly
                    ? RocksDB.openReadOnly(settings.database(), path, settings.families(), families)
                    : RocksDB.open(settings.database(), path, settings.families(), families);
            return new RocksEngine(room, settings, db, families);
        } catch (RocksDBException e) {
            settings.close();
            throw OpenFailure.of(directory, e);
        } catch (StorageException failure) {
            families.forEach(ColumnFamilyHandle::close);
            if (db != null) {
                db.close();
            }
            settings.close();
            throw failure;
        }
    }

    /// With a limit, RocksDB opens most tables only at their first read. A read-only database does
    /// not grow, so it has none if its files fit, and a start finds a damaged table at once.
    private static int openFiles(Path directory, boolean readOnly) {
        int limit = OpenFileLimit.ofProcess().maxFilesPerEngine();
        return readOnly && dataFiles(directory) <= limit ? RocksSettings.ALL_FILES : limit;
    }

    /// Whether the database was never created, or a crash has interrupted its creation. RocksDB
    /// cannot open it read-only then.
    private static boolean isUnfinished(Path directory) {
        if (dataFiles(directory) > 0) {
            return false;
        }
        if (Files.notExists(directory.resolve(CURRENT))) {
            return true;
        }
        try (Options options = new Options()) {
            return RocksDB.listColumnFamilies(options, directory.toString()).size()
                    <= Table.values().length;
        } catch (RocksDBException e) {
            throw OpenFailure.of(directory, e);
        }
    }

    /// Rejects a directory that has files but not the file `CURRENT`. RocksDB would treat it as new
    /// and create an empty database next to the old files.
    private static void requireWhole(Path directory) {
        if (Files.notExists(directory.resolve(CURRENT)) && dataFiles(directory) > 0) {
            throw new DamagedStorage(OpenFailure.headless(directory), null);
        }
    }

    private static long dataFiles(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(DataFiles::hasRows).count();
        } catch (IOException e) {
            throw new StorageException("cannot list " + directory + ": " + e.getMessage(), e);
        }
    }

    static void loadLibrary() {
        CleaningOptions.probe();
        NativeLibrary.FAILURE.ifPresent(cause -> {
            throw new StorageException(
                    "RocksDB's native library for this platform cannot be loaded ("
                            + cause.getMessage() + "); choose another --storage-engine",
                    cause);
        });
        RocksDB.Version found = RocksDB.rocksdbVersion();
        requireVersion(found.getMajor(), found.getMinor());
    }

    /// A program may bring an older RocksDB, which would take files of a newer format for damaged.
    static void requireVersion(int major, int minor) {
        if (major < MAJOR_VERSION || major == MAJOR_VERSION && minor < MINOR_VERSION) {
            String reason = "the jar rocksdbjni has RocksDB " + major + "." + minor
                    + ", but kvd needs " + MAJOR_VERSION + "." + MINOR_VERSION;
            throw new StorageException(reason, new LinkageError(reason));
        }
    }
}
