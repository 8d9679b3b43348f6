package kv.plugin.storage.rocksdb;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageException;
import org.rocksdb.BackupEngine;
import org.rocksdb.BackupEngineOptions;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksMemEnv;

/// Creates the files of an empty database with two syncs. RocksDB itself needs 17, most of them for
/// the column families, and a member that receives a snapshot would wait for each.
///
/// So RocksDB creates the database in memory. Its backup engine, the only way to get files out of
/// there, copies them to the disk. Stateless.
final class EmptyDatabase {

    private static final String CURRENT = "CURRENT";
    /// The folder into which the database is first copied. After a crash it may remain beside an
    /// unfinished database.
    private static final String STAGING_FOLDER = "creating";

    private EmptyDatabase() {
    }

    /// Whether the directory is empty. If a crash has left files, RocksDB itself completes the
    /// database.
    static boolean canCreateIn(Path directory) {
        String[] names = directory.toFile().list();
        return names != null && names.length == 0;
    }

    /// Writes the database. Its files are durable, and opening it makes their names durable.
    ///
    /// @throws StorageException if the directory cannot be written
    static void write(Path directory, RocksSettings settings) throws RocksDBException {
        Path staging = directory.resolve(STAGING_FOLDER);
        try {
            Files.createDirectory(staging);
            copyFromMemory(staging, settings);
            List<Path> files;
            try (Stream<Path> tree = Files.walk(staging)) {
                files = tree.toList();
            }
            // CURRENT comes last, because it makes the directory a database.
            for (String prefix : List.of("MANIFEST-", CURRENT)) {
                moveSynced(files.stream()
                        .filter(file -> file.getFileName().toString().startsWith(prefix))
                        .findFirst().orElseThrow(), directory);
            }
            for (Path file : files.reversed()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new StorageException(
                    "the RocksDB database in " + directory + " cannot be created: " + e, e);
        }
    }

    private static void copyFromMemory(Path staging, RocksSettings settings)
            throws RocksDBException {
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try (Env memory = new RocksMemEnv(Env.getDefault());
                DBOptions options = new DBOptions(settings.database()).setEnv(memory);
                RocksDB db = RocksDB.open(options, "/empty", settings.families(), families);
                BackupEngineOptions target = new BackupEngineOptions(staging.toString())
                        .setBackupEnv(Env.getDefault()).setSync(false).setBackupLogFiles(false);
                BackupEngine backup = BackupEngine.open(memory, target)) {
            try {
                backup.createNewBackup(db);
            } finally {
                families.forEach(ColumnFamilyHandle::close);
            }
        }
    }

    private static void moveSynced(Path file, Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(false);
        }
        Files.move(file, directory.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }
}
