package kv.plugin.storage.rocksdb;

import static kv.testing.Polling.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageEngine;
import kv.tck.MixedRows;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tests the bounds on disk space in docs/reference/storage.md, under seeded mixes of sizes and
/// lifetimes. Their constants are multiples of the size of a file. `kvd.seed` repeats one mix, and
/// `kvd.space.seeds` sets the number of small ones.
@EnabledOnOs(OS.LINUX)
class SpaceBoundsTest {

    private static final FileSizeScale SMALL = new FileSizeScale(256 << 10);
    /// The manual's allowances, counted in files: 32 MB for the space in use and for the files at
    /// rest, and 256 MB for the disk.
    private static final int SLACK_FILES = 4;
    private static final int DISK_FILES = 32;
    /// A third of the bytes are small values, so the tables need more than one level.
    private static final int LIVE_FILES = 64;
    /// The least that RocksDB adds to a value.
    private static final int ROW_OVERHEAD_BYTES = 12;
    private static final int ROUNDS = 20;
    private static final double MAX_WRITE_AMPLIFICATION = 4;

    @TempDir
    Path place;

    @TestFactory
    Stream<DynamicTest> holdWithSmallFiles() {
        return seeds(1, Integer.getInteger("kvd.space.seeds", 1), SMALL);
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> holdForMoreMixes() {
        return seeds(101, 6, SMALL);
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> holdWithTheRealSizes() {
        return seeds(1, 2, FileSizeScale.PRODUCTION);
    }

    private Stream<DynamicTest> seeds(long first, int count, FileSizeScale scale) {
        Long one = Long.getLong("kvd.seed");
        return (one == null ? LongStream.range(first, first + count) : LongStream.of(one))
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed, scale)));
    }

    private void run(long seed, FileSizeScale scale) throws IOException {
        MixedRows rows = new MixedRows(seed, LIVE_FILES * scale.fileBytes());
        long before = WatchedDisk.writtenBytes();
        try (WatchedDisk disk = new WatchedDisk(place.resolve("store" + seed), scale);
                StorageEngine engine = disk.open()) {
            long mostInUse = 0;
            for (int round = 0; round < ROUNDS; round++) {
                rows.write(engine);
                mostInUse = Math.max(mostInUse, engine.sizes().inUseBytes());
                rows.compact(engine);
                awaitRest(engine, disk, rows, scale);
                assertTrue(disk.peakBytes() <= 2 * mostInUse + DISK_FILES * scale.fileBytes(),
                        disk.peakBytes() + " bytes of files for " + mostInUse + " in use");
            }
            double writes = (double) (WatchedDisk.writtenBytes() - before) / rows.writtenBytes();
            assertTrue(writes < MAX_WRITE_AMPLIFICATION,
                    "each byte was written " + writes + " times");
            assertEquals(0, engine.garbage().missingBytes());
            rows.assertShownBy(engine);
        }
        try (WatchedDisk disk = new WatchedDisk(place.resolve("fresh" + seed), scale);
                StorageEngine fresh = disk.open()) {
            rows.copyTo(fresh);
            assertTrue(freshBytes(rows) <= fresh.sizes().inUseBytes(), "the bound was too lax");
        }
    }

    private static void awaitRest(
            StorageEngine engine, WatchedDisk disk, MixedRows rows, FileSizeScale scale) {
        long fresh = freshBytes(rows);
        long slack = SLACK_FILES * scale.fileBytes();
        Supplier<String> state = () -> engine.sizes() + ", " + engine.garbage() + ", files "
                + disk.usedBytes() + ", freshly written " + fresh;
        await(() -> engine.sizes().inUseBytes() <= 1.25 * fresh + slack, state);
        await(() -> disk.usedBytes() <= 1.7 * engine.sizes().inUseBytes() + slack, state);
        await(() -> engine.sizes().inUseBytes() >= fresh, state);
    }

    /// A lower bound for the size of the live rows in a freshly written store.
    private static long freshBytes(MixedRows rows) {
        return rows.liveSizes().mapToLong(bytes -> bytes + ROW_OVERHEAD_BYTES).sum();
    }
}
