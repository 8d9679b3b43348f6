package kv.plugin.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageEngine.Sizes;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.tck.MixedRows;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Tests the bounds on disk space in docs/reference/storage.md, under seeded mixes of sizes and
/// lifetimes. `kvd.seed` repeats one mix.
class SpaceBoundsTest {

    private static final int BUFFER_BYTES = 1 << 20;
    private static final int JOURNAL_BYTES = 4 * BUFFER_BYTES;
    private static final int SLACK_BYTES = 4 << 20;
    /// The least that MapDB adds to a value.
    private static final int ROW_OVERHEAD_BYTES = 32;
    /// What the files grow by for a deleted row, because MapDB never reuses its own free lists.
    private static final int DELETED_ROW_BYTES = 50;
    /// MapDB rounds a record up to a multiple of this, and splits a long one into pieces.
    private static final int GRAIN_BYTES = 16;
    private static final int PIECE_BYTES = 64 << 10;
    private static final int ROUNDS = 20;
    /// How far one round of 4,000 rows moves the end of MapDB's data, which is the error of a
    /// measured minimum.
    private static final int ROUND_BYTES = 4_000 * DELETED_ROW_BYTES;

    @TempDir
    Path place;

    @TestFactory
    Stream<DynamicTest> holdForASmallStore() {
        return seeds(1, 1, 8 << 20);
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> holdForLargerStores() {
        return seeds(2, 4, 48 << 20);
    }

    /// MapDB counts the rest of its last mebibyte as in use, so the lowest values are compared.
    @Tag("slow")
    @Test
    void aDeletedRevisionLeavesLessThanAByteInUse() throws IOException {
        try (StorageEngine engine = open("store")) {
            long[] lowest = {Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE};
            for (int round = 0; round < 3 * 14; round++) {
                lowest[round / 14] = Math.min(lowest[round / 14], writeAndDelete(engine, round));
            }
            long residue = lowest[2] - lowest[0];
            assertTrue(residue < 2 * 14 * 4_000 + ROUND_BYTES, () -> residue + " bytes");
        }
    }

    /// Returns the space in use afterwards.
    private static long writeAndDelete(StorageEngine engine, int round) {
        List<byte[]> keys = LongStream.range(round * 4_000, (round + 1) * 4_000)
                .mapToObj(revision -> ByteBuffer.allocate(17).putLong(revision).array()).toList();
        RecordedBatch puts = RecordedBatch.after(engine.lastCommit());
        keys.forEach(key -> puts.put(Table.KEY, key, new byte[20]));
        engine.commit(puts);
        RecordedBatch deletions = RecordedBatch.after(engine.lastCommit());
        keys.forEach(key -> deletions.delete(Table.KEY, key));
        engine.commit(deletions);
        return engine.sizes().inUseBytes();
    }

    private Stream<DynamicTest> seeds(long first, int count, long liveBytes) {
        Long one = Long.getLong("kvd.seed");
        return (one == null ? LongStream.range(first, first + count) : LongStream.of(one)).mapToObj(
                seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed, liveBytes)));
    }

    private void run(long seed, long liveBytes) throws IOException {
        MixedRows rows = new MixedRows(seed, liveBytes);
        long[] mostOfEachSize = new long[PIECE_BYTES / GRAIN_BYTES + 1];
        try (StorageEngine engine = open("store" + seed);
                StorageEngine fresh = open("fresh" + seed)) {
            for (int round = 0; round < ROUNDS; round++) {
                rows.write(engine);
                recordPeaks(rows, mostOfEachSize);
                rows.compact(engine);
                Sizes sizes = engine.sizes();
                long slack = SLACK_BYTES + DELETED_ROW_BYTES * rows.writtenRows();
                long most = Arrays.stream(mostOfEachSize).sum();
                assertTrue(sizes.inUseBytes() <= 1.25 * freshBytes(rows) + SLACK_BYTES,
                        sizes::toString);
                assertTrue(sizes.totalBytes() <= 1.25 * most + slack + JOURNAL_BYTES,
                        sizes + " for " + most);
                assertEquals(sizes.totalBytes() - sizes.inUseBytes(), engine.garbage().bytes());
            }
            rows.copyTo(fresh);
            assertTrue(freshBytes(rows) <= fresh.sizes().inUseBytes(), "the bound was too lax");
            engine.defragment();
            assertTrue(engine.sizes().totalBytes()
                    <= fresh.sizes().inUseBytes() + SLACK_BYTES + JOURNAL_BYTES);
            rows.assertShownBy(engine);
        }
    }

    /// Keeps, for each size of a record, the most bytes that such records ever had together.
    private static void recordPeaks(MixedRows rows, long[] mostOfEachSize) {
        long[] now = new long[mostOfEachSize.length];
        rows.liveSizes().forEach(bytes -> {
            int rest = bytes % PIECE_BYTES;
            now[now.length - 1] += bytes - rest;
            now[rest / GRAIN_BYTES] += rest + ROW_OVERHEAD_BYTES;
        });
        Arrays.setAll(mostOfEachSize, size -> Math.max(mostOfEachSize[size], now[size]));
    }

    /// A lower bound for the size of the live rows in a freshly written store.
    private static long freshBytes(MixedRows rows) {
        return rows.liveSizes().mapToLong(bytes -> bytes + ROW_OVERHEAD_BYTES).sum();
    }

    private StorageEngine open(String name) throws IOException {
        return new MapdbProvider().open(Files.createDirectory(place.resolve(name)),
                new StorageOptions(BUFFER_BYTES, BUFFER_BYTES, Map.of()));
    }
}
