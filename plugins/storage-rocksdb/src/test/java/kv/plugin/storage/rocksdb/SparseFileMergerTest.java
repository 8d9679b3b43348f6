package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kv.api.process.OpenFileLimit;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import kv.testing.Polling;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstPartitionerFixedPrefixFactory;
import org.rocksdb.WriteOptions;

class SparseFileMergerTest {

    /// The small files of one table, and those that wait in level 0.
    private static final int TOLERATED_FILES = SparseFileMerger.BACKGROUND_FILE_COUNT + 8;
    private static final int SYNCS = 2 * TOLERATED_FILES;
    private static final long SMALL_BYTES = FileSizeScale.PRODUCTION.smallFileBytes();
    private static final int LIVE_LEASE_INTERVAL = 100;

    @TempDir
    Path place;

    @BeforeAll
    static void loadLibrary() {
        RocksProvider.loadLibrary();
    }

    @Test
    void syncsDoNotLeaveAFileEachInAnyTable() throws RocksDBException {
        try (StorageEngine engine = open()) {
            for (int row = 0; row < SYNCS; row++) {
                RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
                for (Table table : Table.values()) {
                    batch.put(table, key(row), key(row));
                }
                commitAndSync(engine, batch);
            }
            awaitAtMost(Table.values().length * TOLERATED_FILES);
            for (Table table : Table.values()) {
                for (int row = 0; row < SYNCS; row++) {
                    assertArrayEquals(key(row), engine.get(table, key(row)));
                }
            }
        }
    }

    @Test
    void endedLeasesLeaveNoFilesBelowTheLeasesOfAnotherMember() throws RocksDBException {
        byte[] large = new byte[(int) SMALL_BYTES];
        new Random(1).nextBytes(large);
        try (StorageEngine engine = open()) {
            commitAndSync(engine, RecordedBatch.after(engine.lastCommit())
                    .put(Table.LEASE, key(Long.MAX_VALUE), large));
            for (int id = 0; id < SYNCS; id++) {
                grantAndRevoke(engine, id, 1);
            }
            awaitAtMost(TOLERATED_FILES);
            engine.defragment();
            awaitAtMost(3);
            assertArrayEquals(large, engine.get(Table.LEASE, key(Long.MAX_VALUE)));
        }
    }

    @Test
    void aLargeFileOfEndedLeasesGoes() throws RocksDBException {
        try (StorageEngine engine = open()) {
            grantAndRevoke(engine, 0, 100_000);
            Polling.await(() -> {
                engine.sync();
                return engine.sizes().totalBytes() < SMALL_BYTES;
            }, () -> engine.sizes().toString());
        }
    }

    @Test
    void aDefragmentationEndsWhileASnapshotKeepsDeletions() throws RocksDBException {
        try (StorageEngine engine = open()) {
            RecordedBatch grants = RecordedBatch.after(engine.lastCommit());
            for (int id = 0; id < 100_000; id++) {
                grants.put(Table.LEASE, key(id), key(id));
            }
            engine.commit(grants);
            try (StorageSnapshot snapshot = engine.snapshot()) {
                grantAndRevoke(engine, 0, 100_000);
                engine.defragment();
                assertArrayEquals(key(0), snapshot.get(Table.LEASE, key(0)));
            }
        }
    }

    @Test
    void anOldStoreShedsLargeFilesWithoutAWrite() throws RocksDBException {
        writeOldStore(2 << 16, Long.BYTES - 2);
        try (StorageEngine engine = open()) {
            Polling.await(() -> engine.sizes().totalBytes() < SMALL_BYTES,
                    () -> engine.sizes().toString());
        }
    }

    @Test
    void anOldStoreShedsItsFilesWhileItServes() throws RocksDBException {
        shedWhileServing(1_200, false);
    }

    @Tag("long")
    @Timeout(1_800)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOldStoreShedsFiftyThousandFilesWhileItServes(boolean afterSnapshot)
            throws RocksDBException {
        shedWhileServing(50_000, afterSnapshot);
    }

    private void shedWhileServing(int fileCount, boolean afterSnapshot) throws RocksDBException {
        writeOldStore(fileCount, Long.BYTES);
        assertEquals(fileCount, tableFileCount());
        OpenFileLimit descriptors = OpenFileLimit.ofProcess();
        int usedBefore = descriptors.usedCount();
        try (StorageEngine engine = open()) {
            if (afterSnapshot) {
                engine.snapshot().close(); // makes RocksDB compete for the files
            }
            while (tableFileCount() > TOLERATED_FILES) {
                int nextCount = Math.max(TOLERATED_FILES, tableFileCount() - 5_000);
                Polling.await(() -> {
                    engine.commit(RecordedBatch.after(engine.lastCommit())
                            .put(Table.META, key(0), key(0)));
                    assertArrayEquals(key(0), engine.get(Table.LEASE, key(0)));
                    assertTrue(descriptors.usedCount() - usedBefore < 64, "open files");
                    return tableFileCount() <= nextCount;
                }, () -> tableFileCount() + " table files");
            }
            for (int id = 0; id < fileCount; id++) {
                assertArrayEquals(id % LIVE_LEASE_INTERVAL == 0 ? key(id) : null,
                        engine.get(Table.LEASE, key(id)));
            }
        }
    }

    /// Writes files of mostly ended leases into the last level, where kvd 0.8.0 has left them.
    ///
    /// @param prefixBytes leases share a file if their ids share a prefix of this length
    private void writeOldStore(int leaseCount, int prefixBytes) throws RocksDBException {
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try (RocksSettings settings = settings();
                var partitioner = new SstPartitionerFixedPrefixFactory(prefixBytes);
                var write = new WriteOptions(); var flush = new FlushOptions()) {
            int index = 1 + Table.LEASE.ordinal();
            settings.families().get(index).getOptions().setDisableAutoCompactions(true)
                    .setSstPartitionerFactory(partitioner);
            write.setDisableWAL(true);
            try (RocksDB db = openDatabase(settings, families)) {
                ColumnFamilyHandle leases = families.get(index);
                for (int id = 0; id < leaseCount; id++) {
                    db.put(leases, write, key(id), key(id));
                }
                var keepsDeletions = db.getSnapshot();
                for (int id = 0; id < leaseCount; id++) {
                    db.delete(leases, write, key(id));
                }
                for (int id = 0; id < leaseCount; id += LIVE_LEASE_INTERVAL) {
                    db.put(leases, write, key(id), key(id));
                }
                db.flush(flush, leases);
                new FamilyFiles(db, leases, FileSizeScale.PRODUCTION)
                        .rewrite(tableFiles(), FamilyFiles.LAST_LEVEL);
                db.releaseSnapshot(keepsDeletions);
            }
        }
    }

    private StorageEngine open() throws RocksDBException {
        List<ColumnFamilyHandle> families = new ArrayList<>();
        RocksSettings settings = settings();
        return new RocksEngine(
                DiskHeadroom.of(place), settings, openDatabase(settings, families), families);
    }

    private RocksDB openDatabase(RocksSettings settings, List<ColumnFamilyHandle> families)
            throws RocksDBException {
        return RocksDB.open(settings.database(), place.toString(), settings.families(), families);
    }

    private static RocksSettings settings() {
        return new RocksSettings(StorageOptions.small(), false,
                new OpenFileLimit(256).maxFilesPerEngine(), FileSizeScale.PRODUCTION, false);
    }

    private static void grantAndRevoke(StorageEngine engine, int firstId, int count) {
        RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
        for (int id = firstId; id < firstId + count; id++) {
            batch.put(Table.LEASE, key(id), key(id)).delete(Table.LEASE, key(id));
        }
        commitAndSync(engine, batch);
    }

    private static void commitAndSync(StorageEngine engine, RecordedBatch batch) {
        engine.commit(batch);
        engine.sync();
    }

    private static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private void awaitAtMost(int fileCount) {
        Polling.await(() -> tableFileCount() <= fileCount, () -> tableFileCount() + " table files");
    }

    private int tableFileCount() {
        return tableFiles().size();
    }

    private List<String> tableFiles() {
        return List.of(place.toFile().list((directory, name) -> name.endsWith(".sst")));
    }
}
