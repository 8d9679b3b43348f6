package kv.member.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.plugin.storage.rocksdb.RocksProvider;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the directory of a member that was stopped while it loaded a second engine for entry 2.
/// The log has a snapshot record for this entry.
class DirectoryEnginesTest {

    private static final WalPosition AT = new WalPosition(2, 1);
    private static final StorageProvider ENGINE = new RocksProvider();

    @TempDir
    Path temp;

    private DataDirectory directory;
    private WalDirectory log;

    @BeforeEach
    void beginASecondEngine() throws IOException {
        directory = DataDirectory.open(DiskFiles.INSTANCE, temp.resolve("data"));
        directory.claimEngine(ENGINE.name());
        log = WalDirectory.of(DiskFiles.INSTANCE, directory.walDirectory());
        try (Wal wal = Wal.create(log, ByteString.EMPTY)) {
            wal.append(List.of(EncodedEntry.empty(1, 1), EncodedEntry.empty(2, 1)), null);
            wal.saveSnapshot(new WalSnapshot(AT.index(), AT.term(), ByteString.EMPTY));
        }
        try (DirectoryEngines engines = open()) {
            engines.prepare(AT).sync();
        }
    }

    @AfterEach
    void close() {
        directory.close();
    }

    private DirectoryEngines open() throws IOException {
        return DirectoryEngines.open(
                DiskFiles.INSTANCE, directory, ENGINE, StorageOptions.small(), log);
    }

    private String counting() throws IOException {
        open().close();
        return directory.engineDirectory(ENGINE.name()).getFileName().toString();
    }

    @Test
    void isUsedWhenItIsComplete() throws IOException {
        assertEquals("rocksdb.0000000000000002-0000000000000001", counting());
    }

    /// The saved key index belongs to the engine of one name.
    @Test
    void keepsANameThatDiffersFromThatOfTheReplacedEngine() throws IOException {
        WalPosition later = new WalPosition(3, 1);
        String name;
        try (DirectoryEngines engines = open()) {
            name = engines.name(engines.prepare(later));
            assertNotEquals(name, engines.name(engines.current()));
            engines.adopt(later);
        }
        try (DirectoryEngines engines = DirectoryEngines.check(
                DiskFiles.INSTANCE, directory, ENGINE, StorageOptions.small(), log)) {
            assertEquals(name, engines.name(engines.current()));
        }
    }

    /// A member that stops closes its engines while a snapshot may still be arriving.
    @Test
    void isDeletedWithItsSourceFileAlsoIfItIsClosed() throws IOException {
        WalPosition later = new WalPosition(3, 1);
        DirectoryEngines engines = open();
        Path file = directory.snapDirectory().resolve(DirectoryEngines.fileName(later));
        Files.createFile(file);
        Path place = directory.memberDirectory().resolve(engines.name(engines.prepare(later)));
        engines.close();
        engines.discard(later);
        assertEquals(List.of(), Stream.of(file, place).filter(Files::exists).toList());
    }

    @Test
    void isNotOpenedAfterTheStop() throws IOException {
        DirectoryEngines engines = open();
        engines.close();
        assertThrows(IOException.class, () -> engines.prepare(new WalPosition(3, 1)));
    }

    /// A snapshot record for the position does not prove that the engine is complete: the member
    /// may have reached the same entry through its log.
    @Test
    void isIgnoredWhileItsSourceFileExists() throws IOException {
        Files.createFile(directory.snapDirectory().resolve(DirectoryEngines.fileName(AT)));
        assertEquals("rocksdb", counting());
        assertEquals(List.of("rocksdb", "snap", "storage-engine", "wal"),
                DiskFiles.INSTANCE.list(directory.memberDirectory()));
    }
}
