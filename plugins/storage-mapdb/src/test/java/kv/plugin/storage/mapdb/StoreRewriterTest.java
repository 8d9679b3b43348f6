package kv.plugin.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.plugin.storage.mapdb.pages.PageFiles;
import kv.plugin.storage.mapdb.pages.Pages;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreRewriterTest {

    private static final int BUFFER_BYTES = 1 << 20;
    private static final int ROWS_PER_TABLE = 1_000;
    private static final List<Table> TABLES = List.of(Table.AUTH_USERS, Table.LEASE, Table.META);

    @TempDir
    Path place;
    private final Map<Row, Integer> expected = new HashMap<>();
    private final Random random = new Random(1);

    private record Row(Table table, int key) {
    }

    @Test
    void endedLeasesDoNotLetTheFilesGrow() {
        try (StorageEngine engine = open(place)) {
            for (int first = 0; first < 40_000; first += 500) {
                RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
                for (int id = first; id < first + 500; id++) {
                    batch.put(Table.LEASE, bytes(id), bytes(id)).delete(Table.LEASE, bytes(id));
                }
                engine.commit(batch);
                assertTrue(engine.sizes().totalBytes() < 12 << 20, engine.sizes()::toString);
            }
        }
    }

    @Test
    void commitsSnapshotsAndCrashesDuringACopyLoseNothing(@TempDir Path crashes)
            throws IOException {
        try (StorageEngine engine = open(place)) {
            fillAndFree(engine);
            Map<Row, Integer> before = Map.copyOf(expected);
            try (StorageSnapshot snapshot = engine.snapshot()) {
                changeRows(engine);
                changeRows(engine);
                engine.sync();
                assertTrue(isCopying());
                assertSurvivesCrash(engine, crashes.resolve("during"));
                while (isCopying()) {
                    changeRows(engine);
                }
                assertEquals(before, rows(snapshot));
            }
            assertEquals(expected, rows(engine));
            assertTrue(engine.sizes().totalBytes() < 5 << 20, engine.sizes()::toString);
            assertSurvivesCrash(engine, crashes.resolve("after"));
        }
    }

    @Test
    void aStoreShrinksWithoutCommits() {
        try (StorageEngine engine = open(place)) {
            fillAndFree(engine);
            assertTrue(engine.sizes().totalBytes() > 5 << 20);
        }
        try (StorageEngine engine = open(place, Duration.ofMillis(1))) {
            awaitSmallFiles(engine);
            assertEquals(expected, rows(engine));
        }
    }

    @Test
    void commitsBetweenBackgroundStepsAreKept() {
        try (StorageEngine engine = open(place, Duration.ofNanos(1))) {
            for (int round = 0; round < 5; round++) {
                fillAndFree(engine);
                for (int commit = 0; commit < 10; commit++) {
                    changeRows(engine);
                    assertEquals(expected, rows(engine));
                }
            }
        }
        try (StorageEngine engine = open(place)) {
            engine.verify();
            assertEquals(expected, rows(engine));
        }
    }

    /// A step after a failed commit could complete a copy that has only a part of that commit.
    @Test
    void changesThatWaitedForAFailedChangeDoNotRun() throws IOException {
        try (StorageEngine engine = open(place)) {
            fillAndFree(engine);
            List<FutureTask<?>> waiting = List.of(
                    new FutureTask<>(engine::sync), new FutureTask<>(engine::defragment, null));
            Files.setLastModifiedTime(place, FileTime.fromMillis(0));

            var failure = assertThrows(StorageException.class, () -> engine.verify((done, all) -> {
                waiting.forEach(StoreRewriterTest::runUntilItWaits);
                throw new OutOfMemoryError();
            }));

            for (FutureTask<?> change : waiting) {
                assertSame(failure, assertThrows(ExecutionException.class, change::get).getCause());
            }
            assertEquals(0, Files.getLastModifiedTime(place).toMillis(), "no new files");
        }
    }

    private static void runUntilItWaits(Runnable change) {
        Thread thread = Thread.ofPlatform().start(change);
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.yield();
        }
    }

    private static void awaitSmallFiles(StorageEngine engine) {
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            while (engine.sizes().totalBytes() > 5 << 20) {
                LockSupport.parkNanos(1_000_000);
            }
        });
    }

    @Test
    void rowsThatAreDeletedDuringACopyAreFreedByTheNextCopy() {
        try (StorageEngine engine = open(place)) {
            engine.commit(RecordedBatch.after(engine.lastCommit())
                    .put(Table.KEY, bytes(1), new byte[8 << 20]));
            free(engine, 16 << 20);
            assertTrue(isCopying());
            engine.commit(RecordedBatch.after(engine.lastCommit()).delete(Table.KEY, bytes(1)));
            assertFalse(isCopying());

            changeRows(engine);

            assertTrue(engine.sizes().totalBytes() < 5 << 20, engine.sizes()::toString);
        }
    }

    @Test
    void aCloseOrADefragmentationEndsARunningCopy() {
        try (StorageEngine engine = open(place)) {
            fillAndFree(engine);
            assertTrue(isCopying());
        }
        assertFalse(isCopying());
        try (StorageEngine engine = open(place)) {
            changeRows(engine);
            assertTrue(isCopying());
            engine.defragment();
            changeRows(engine);
            assertEquals(expected, rows(engine));
            assertEquals(2, place.toFile().list().length);
        }
    }

    @Test
    void aFailedCopyFailsNoCommitAndWaitsForNewGarbage() throws IOException {
        try (StorageEngine engine = open(place)) {
            Files.createDirectory(place.resolve("pages-2.new"));
            fillAndFree(engine);
            changeRows(engine);
            assertFalse(isCopying());
            assertEquals(expected, rows(engine));
            free(engine, 16 << 20);
            assertTrue(isCopying());
        }
    }

    @Test
    void aCopyWaitsForDiskSpaceAndYieldsItToTheLog() {
        try (StorageEngine engine = open(place)) {
            fillAndFree(engine);
        }
        PageFiles files = PageFiles.in(place);
        MapStore store = MapStore.open(Pages.open(files, BUFFER_BYTES), files);
        AtomicLong freeBytes = new AtomicLong();
        StoreRewriter rewriter = new StoreRewriter(store, BUFFER_BYTES, freeBytes::get);
        for (boolean hasRoom : List.of(false, true, false)) {
            freeBytes.set(hasRoom ? Long.MAX_VALUE : StoreRewriter.LOG_BYTES - 1);
            rewriter.onCommit(RecordedBatch.after(store.point()));
            assertEquals(hasRoom, isCopying());
        }
        store.close();
    }

    private void fillAndFree(StorageEngine engine) {
        RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
        for (Table table : TABLES) {
            for (int key = 0; key < ROWS_PER_TABLE; key++) {
                batch.put(table, bytes(key), bytes(key));
                expected.put(new Row(table, key), key);
            }
        }
        engine.commit(batch);
        free(engine, 8 << 20);
    }

    private static void free(StorageEngine engine, int byteCount) {
        engine.commit(RecordedBatch.after(engine.lastCommit())
                .put(Table.KEY, bytes(0), new byte[byteCount]));
        engine.commit(RecordedBatch.after(engine.lastCommit()).delete(Table.KEY, bytes(0)));
    }

    /// Changes rows on both sides of the position that the copy has reached.
    private void changeRows(StorageEngine engine) {
        RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
        for (Table table : TABLES) {
            int key = random.nextInt(ROWS_PER_TABLE);
            int value = random.nextInt();
            batch.put(table, bytes(key), bytes(value)).delete(table, bytes(key + 1))
                    .deleteRange(table, bytes(key + 2), bytes(key + 50));
            expected.put(new Row(table, key), value);
            for (int deleted = key + 1; deleted < key + 50; deleted++) {
                expected.remove(new Row(table, deleted));
            }
        }
        engine.commit(batch);
    }

    private void assertSurvivesCrash(StorageEngine engine, Path other) throws IOException {
        Files.createDirectory(other);
        for (File file : place.toFile().listFiles()) {
            Files.copy(file.toPath(), other.resolve(file.getName()));
        }
        try (StorageEngine restarted = open(other)) {
            restarted.verify();
            assertEquals(engine.lastCommit(), restarted.lastCommit());
            assertEquals(expected, rows(restarted));
        }
    }

    private boolean isCopying() {
        return Files.exists(place.resolve("pages-2.new"));
    }

    private static Map<Row, Integer> rows(StorageReads reads) {
        Map<Row, Integer> rows = new HashMap<>();
        for (Table table : Table.values()) {
            reads.scan(table, new byte[0], null, (key, value) -> {
                rows.put(new Row(table, ByteBuffer.wrap(key).getInt()),
                        ByteBuffer.wrap(value).getInt());
                return true;
            });
        }
        return rows;
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static StorageEngine open(Path directory) {
        return open(directory, Duration.ofDays(1));
    }

    private static StorageEngine open(Path directory, Duration copyInterval) {
        return new MapdbProvider().open(
                directory, new StorageOptions(BUFFER_BYTES, BUFFER_BYTES, Map.of()), copyInterval);
    }
}
