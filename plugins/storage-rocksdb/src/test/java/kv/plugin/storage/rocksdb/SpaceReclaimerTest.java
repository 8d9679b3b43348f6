package kv.plugin.storage.rocksdb;

import static kv.testing.Polling.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SpaceReclaimerTest {

    private static final int FILE_BYTES = 256 << 10;
    private static final int SMALL_VALUE_BYTES = 1_000;
    private static final int LARGE_VALUE_BYTES = 32_000;
    private static final int BATCH_ROWS = 50;

    private final SplittableRandom random = new SplittableRandom(1);
    private WatchedDisk disk;
    private StorageEngine engine;

    @BeforeEach
    void open(@TempDir Path place) throws IOException {
        disk = new WatchedDisk(place, new FileSizeScale(FILE_BYTES));
        engine = disk.open();
    }

    @AfterEach
    void close() {
        engine.close();
        disk.close();
    }

    @Test
    @SuppressWarnings("try")
    void aCleaningReportsAShortageAndContinuesInVeryLittleRoom() {
        put(0, 3_000, row -> row % 5 == 0 ? LARGE_VALUE_BYTES : SMALL_VALUE_BYTES);
        try (StorageSnapshot snapshot = engine.snapshot()) {
            delete(IntStream.range(0, 3_000).filter(row -> row % 5 == 0 && row % 15 > 0));
            disk.leaveFree(0);
        }
        await(() -> engine.garbage().bytes() > 12_000_000 && engine.garbage().missingBytes() > 0,
                this::state);
        String refusal = assertThrows(StorageException.class, engine::defragment).getMessage();
        assertTrue(refusal.contains("MiB more free space"), refusal);
        assertTrue(disk.usedBytes() > 21_000_000, this::state);

        long size = disk.leaveFree(7);
        await(() -> disk.usedBytes() < 16_000_000 && engine.garbage().missingBytes() == 0,
                this::state);
        assertTrue(disk.peakBytes() <= size);
    }

    @Test
    void garbageIsFreedEarlierToKeepTheFilesBelowTheTargetSize() {
        put(0, 600, unused -> LARGE_VALUE_BYTES);
        delete(IntStream.range(0, 600).filter(row -> row % 3 == 0));
        await(() -> engine.garbage().bytes() > 6_000_000, this::state);
        engine.setTargetSize(16_000_000);
        await(() -> disk.usedBytes() < 16_000_000, this::state);
    }

    @Test
    void aTargetSizeLeavesATenthOfGarbageAlone() {
        put(0, 600, unused -> LARGE_VALUE_BYTES);
        engine.setTargetSize(1);
        delete(IntStream.range(0, 600).filter(row -> row % 15 == 0));
        await(() -> engine.garbage().bytes() > 1_280_000, this::state);
        delete(IntStream.range(0, 600).filter(row -> row % 15 == 1));
        await(() -> disk.usedBytes() < 18_600_000, this::state);
    }

    @Test
    void aDiskThatIsTooSmallIsReportedBeforeThereIsGarbage() {
        put(0, 600, unused -> LARGE_VALUE_BYTES);
        disk.leaveFree(40);
        engine.sync();
        await(() -> engine.garbage().missingBytes() > 0, this::state);
        disk.leaveFree(80);
        await(() -> engine.garbage().missingBytes() == 0, this::state);
    }

    @Test
    void aDefragmentationNeedsNoCopyOfTheTables() {
        put(0, 10_000, row -> row % 20 == 0 ? LARGE_VALUE_BYTES : SMALL_VALUE_BYTES);
        delete(IntStream.range(0, 10_000).filter(row -> row % 7 == 0));
        long size = disk.leaveFree(24);
        engine.defragment();
        assertTrue(disk.peakBytes() <= size);
        assertEquals(0, engine.garbage().bytes());
        assertTrue(disk.usedBytes() < 22_300_000, this::state);
    }

    @Test
    void aFewDeletionsOfLargeValuesDoNotWaitInAnUpperLevel() {
        fillTwoLevels();
        delete(IntStream.range(0, 12_000).filter(row -> row % 40 == 0));
        await(() -> engine.sizes().inUseBytes() < 12_500_000, this::state);
    }

    @Test
    void neitherASnapshotNorARestartMakesDeletionsWaitForEver() {
        fillTwoLevels();
        StorageSnapshot snapshot = engine.snapshot();
        delete(IntStream.range(0, 12_000).filter(row -> row % 80 == 0));
        snapshot.close();
        await(() -> engine.sizes().inUseBytes() < 17_300_000, this::state);
        engine.snapshot();
        delete(IntStream.range(0, 12_000).filter(row -> row % 80 == 40));
        engine.close();
        engine = disk.open();
        await(() -> engine.sizes().inUseBytes() < 12_500_000, this::state);
    }

    /// A member commits its clients' writes between the steps of a compaction, and then syncs.
    @Test
    void deletionsAreMergedThoughTheStoreHasGrownSinceTheyWereWeighed() {
        fillTwoLevels();
        // Waits for a first merge, so that none is due for the deletions before the start.
        delete(IntStream.range(0, 12_000).filter(row -> row % 80 == 0));
        await(() -> engine.sizes().inUseBytes() < 17_300_000, this::state);
        engine.sync();
        commitDeletions(IntStream.range(0, 12_000).filter(row -> row % 80 == 40));
        put(12_000, 12_030, unused -> LARGE_VALUE_BYTES);
        await(() -> engine.sizes().inUseBytes() < 13_500_000, this::state);
    }

    @Test
    @SuppressWarnings("try")
    void snapshotsThatOverlapEachOtherDoNotPutAMergeOff() {
        fillTwoLevels();
        StorageSnapshot[] open = {engine.snapshot()};
        delete(IntStream.range(0, 12_000).filter(row -> row % 40 == 0));
        await(() -> {
            try (StorageSnapshot snapshot = open[0]) {
                open[0] = engine.snapshot();
                commitDeletions(IntStream.empty());
            }
            return engine.sizes().inUseBytes() < 12_500_000;
        }, this::state);
    }

    @Test
    void rowsThatASnapshotHasKeptInTheLastLevelGoAfterACrash(@TempDir Path copy)
            throws IOException {
        put(0, 200, unused -> LARGE_VALUE_BYTES);
        engine.snapshot();
        delete(IntStream.range(0, 190));
        engine.defragment();
        try (WatchedDisk crashed = disk.copyTo(copy); StorageEngine again = crashed.open()) {
            await(() -> again.sizes().inUseBytes() < 500_000, () -> again.sizes().toString());
        }
    }

    /// The digest of a compaction reads a snapshot, often for less time than the merge takes.
    @Test
    void rowsGoIfTheirSnapshotIsReleasedDuringTheirMerge() {
        put(0, 3_000, row -> row % 10 == 0 ? LARGE_VALUE_BYTES : SMALL_VALUE_BYTES);
        for (int round = 0; round < 10; round++) {
            int residue = 10 * round;
            long before = engine.sizes().inUseBytes();
            try (StorageSnapshot snapshot = engine.snapshot()) {
                delete(IntStream.range(0, 3_000).filter(row -> row % 100 == residue));
                // Reads of different lengths, so that some end while RocksDB merges the deletions.
                snapshot.scan(Table.KEY, key(0), key(10 * residue), (key, value) -> true);
            }
            await(() -> engine.sizes().inUseBytes() < before - 28 * LARGE_VALUE_BYTES, this::state);
        }
    }

    @Test
    @SuppressWarnings("try")
    void aReleaseIsReportedOnlyWhenTheSizeShowsIt() {
        fillTwoLevels();
        for (int round = 0; round < 2; round++) {
            int residue = 40 * round;
            long before = engine.sizes().inUseBytes();
            try (StorageSnapshot snapshot = round == 0 ? null : engine.snapshot()) {
                delete(IntStream.range(0, 12_000).filter(row -> row % 80 == residue));
            }
            await(this::isReleased, this::state);
            assertTrue(engine.sizes().inUseBytes() < before - 140 * LARGE_VALUE_BYTES, this::state);
        }
    }

    @Test
    void nearTheTargetSizeASmallDeletionIsFreedToo() {
        fillTwoLevels();
        engine.setTargetSize(25_000_000);
        // The first merge takes the deletions before the start, which were not sampled.
        delete(IntStream.of(1));
        await(this::isReleased, this::state);
        engine.sync();
        long before = engine.sizes().inUseBytes();
        delete(IntStream.range(0, 12_000).filter(row -> row % 240 == 0));
        await(this::isReleased, this::state);
        assertTrue(engine.sizes().inUseBytes() < before - 45 * LARGE_VALUE_BYTES, this::state);
    }

    @Test
    @SuppressWarnings("try")
    void onlyAnOlderSnapshotHoldsUpTheReportOfARelease() {
        put(0, 200, unused -> LARGE_VALUE_BYTES);
        StorageSnapshot older = engine.snapshot();
        delete(IntStream.range(0, 190));
        try (StorageSnapshot snapshot = engine.snapshot()) {
            // Each round waits for a turn of the reclaimer, which follows the merge.
            for (int files : new int[] {0, 1_000, 0, 1_000}) {
                disk.leaveFree(files);
                engine.sync();
                await(() -> engine.garbage().missingBytes() > 0 == (files == 0), this::state);
            }
            assertFalse(isReleased());
            older.close();
            await(this::isReleased, this::state);
            assertTrue(engine.sizes().inUseBytes() < 500_000, this::state);
        }
    }

    private boolean isReleased() {
        return engine.releasedSequence().orElseThrow() == engine.lastCommit().sequence();
    }

    @Test
    void aLongScanDoesNotMakeACleaningCopyTheStore() {
        put(0, 900, unused -> LARGE_VALUE_BYTES);
        long before = disk.leaveFree(1000) - 1000L * FILE_BYTES;
        engine.scan(Table.KEY, new byte[0], null, (key, value) -> {
            delete(IntStream.range(0, 900).filter(row -> row % 2 == 0));
            // The held files count as garbage too, so this is reached after the first steps.
            await(() -> engine.garbage().bytes() > 15_200_000, this::state);
            IntStream.range(0, 20).forEach(unused -> delete(IntStream.empty()));
            return false;
        });
        assertTrue(disk.peakBytes() < before + 16 * FILE_BYTES, this::state);
        await(() -> disk.usedBytes() < 25_000_000, this::state);
    }

    /// The load of a large Kubernetes cluster. A cleaning in the order of age that tolerates 40 %
    /// of garbage writes each value 1.5 times; the rest is for tables and RocksDB's own files.
    @Test
    @EnabledOnOs(OS.LINUX)
    void valuesThatAreReplacedAtRandomAreWrittenLessThanTwice() throws IOException {
        int[] rows = IntStream.range(0, 1_000).toArray();
        put(0, rows.length, unused -> LARGE_VALUE_BYTES);
        long before = WatchedDisk.writtenBytes();
        int replaced = 100;
        int end = 5 * rows.length;
        for (int next = rows.length; next < end; next += replaced) {
            put(next, next + replaced, unused -> LARGE_VALUE_BYTES);
            delete(IntStream.range(next, next + replaced).map(row -> {
                int place = random.nextInt(rows.length);
                int old = rows[place];
                rows[place] = row;
                return old;
            }));
            await(() -> disk.usedBytes() < 1.75 * rows.length * LARGE_VALUE_BYTES, this::state);
        }
        double writes =
                (WatchedDisk.writtenBytes() - before) / (4.0 * rows.length * LARGE_VALUE_BYTES);
        assertTrue(writes < 1.8, "each byte was written " + writes + " times");
    }

    /// 11.7 MB of small values with 9.6 MB of large ones between them, all in the last level.
    private void fillTwoLevels() {
        put(0, 12_000, row -> row % 40 == 0 ? LARGE_VALUE_BYTES : SMALL_VALUE_BYTES);
        engine.defragment();
        engine.sync();
    }

    private void put(int from, int to, IntUnaryOperator bytes) {
        for (int first = from; first < to; first += BATCH_ROWS) {
            RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
            for (int row = first; row < Math.min(to, first + BATCH_ROWS); row++) {
                byte[] value = new byte[bytes.applyAsInt(row)];
                random.nextBytes(value);
                batch.put(Table.KEY, key(row), value);
            }
            engine.commit(batch);
        }
        engine.sync();
    }

    private void delete(IntStream rows) {
        commitDeletions(rows);
        engine.sync();
    }

    private void commitDeletions(IntStream rows) {
        RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
        rows.forEach(row -> batch.delete(Table.KEY, key(row)));
        engine.commit(batch);
    }

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
    }

    private String state() {
        return engine.sizes() + ", " + engine.garbage() + ", files " + disk.usedBytes()
                + ", at most " + disk.peakBytes();
    }
}
