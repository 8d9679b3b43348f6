package kv.plugin.storage.rocksdb;

import static kv.testing.Polling.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class LargeValuesTest {

    private static final int VALUE_BYTES = 100_000;

    @TempDir
    Path place;

    @Test
    void aFewDeletionsLowerTheSizeInUseAndMoveNoValueUntilADefragmentation() throws IOException {
        try (StorageEngine engine = open()) {
            put(engine, 0, 20);
            List<Path> written = blobs();
            delete(engine, IntStream.of(3, 7, 11));
            put(engine, 20, 30);
            await(() -> engine.sizes().inUseBytes() < 28 * VALUE_BYTES);
            assertTrue(blobs().containsAll(written));
            assertEquals(30, engine.sizes().totalBytes() / VALUE_BYTES);

            engine.defragment();
            assertEquals(27, engine.sizes().totalBytes() / VALUE_BYTES);
        }
    }

    @Test
    void muchGarbageIsFreedBehindFilesThatHaveNone() {
        try (StorageEngine engine = open()) {
            put(engine, 0, 50);
            put(engine, 50, 200);
            delete(engine, IntStream.range(50, 200).filter(row -> row % 10 > 0));
            engine.sync();
            await(() -> engine.sizes().inUseBytes() < 66 * VALUE_BYTES);
            try (StorageSnapshot snapshot = engine.snapshot()) {
                delete(engine, IntStream.of(60));
                engine.sync();
                await(() -> engine.sizes().totalBytes() < 66 * VALUE_BYTES);
                for (int row = 0; row < 200; row += 10) {
                    assertArrayEquals(value(row), snapshot.get(Table.KEY, key(row)));
                }
            }
            engine.verify();
        }
    }

    @Test
    void syncsOfFewValuesDoNotLeaveAFileEach() {
        try (StorageEngine engine = open()) {
            for (int row = 0; row <= BlobCleaning.TOLERATED_FILE_COUNT; row++) {
                engine.commit(RecordedBatch.after(engine.lastCommit())
                        .put(Table.KEY, key(row), new byte[VALUE_BYTES]));
                engine.sync();
            }
            await(() -> blobs().size() < BlobCleaning.TOLERATED_FILE_COUNT / 4);
        }
    }

    @Test
    void aValueInAFileIsNotTakenForCached() {
        try (StorageEngine engine = open()) {
            put(engine, 0, 1);
            assertArrayEquals(value(0), engine.get(Table.KEY, key(0)));
            assertNull(engine.getIfCached(Table.KEY, key(0)));
        }
    }

    @Test
    void aFlippedBitIsFoundWithItsFile() throws IOException {
        Path file = oneFile();
        byte[] whole = Files.readAllBytes(file);
        // In the header, a record's head, its key, and both values.
        for (int at : new int[] {0, 8, 13, 20, 31, 59, 63, 1000, whole.length - 40}) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 1;
            Files.write(file, flipped);
            StorageEngine engine = openReadOnly();
            assertNames(file, () -> engine.scan(Table.KEY, key(0), null, (key, value) -> true));
            assertNames(file, engine::verify);
            assertNames(file, engine::close);
        }
    }

    @Test
    void aCutOrMissingFileIsRefused() throws IOException {
        Path file = oneFile();
        for (int length : new int[] {VALUE_BYTES, 0}) {
            Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
            assertNames(file, this::openReadOnly);
        }
        Files.delete(file);
        assertNames(file, this::openReadOnly);
        assertNames(file, this::open);
    }

    private Path oneFile() throws IOException {
        try (StorageEngine engine = open()) {
            put(engine, 0, 2);
        }
        return blobs().getFirst();
    }

    private static void assertNames(Path file, Executable call) {
        String message = assertThrows(StorageException.class, call).getMessage();
        assertTrue(message.contains(file.toString()), message);
    }

    private StorageEngine open() {
        return new RocksProvider().open(place, StorageOptions.small());
    }

    private StorageEngine openReadOnly() {
        return new RocksProvider().openReadOnly(place, StorageOptions.small()).orElseThrow();
    }

    private List<Path> blobs() throws IOException {
        try (Stream<Path> files = Files.list(place)) {
            return files.filter(BlobFile::isBlobFile).toList();
        }
    }

    private static void put(StorageEngine engine, int from, int to) {
        IntStream.range(from, to).forEach(row -> engine.commit(
                RecordedBatch.after(engine.lastCommit()).put(Table.KEY, key(row), value(row))));
        engine.sync();
    }

    private static void delete(StorageEngine engine, IntStream rows) {
        rows.forEach(row -> engine.commit(
                RecordedBatch.after(engine.lastCommit()).delete(Table.KEY, key(row))));
    }

    private static byte[] key(int row) {
        return ByteBuffer.allocate(4).putInt(row).array();
    }

    private static byte[] value(int row) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(row).nextBytes(value);
        return value;
    }
}
