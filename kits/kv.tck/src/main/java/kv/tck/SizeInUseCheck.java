package kv.tck;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;

/// Checks that an engine's reported size in use grows and shrinks with its rows, because the
/// server's quota depends on that size.
///
/// @param engine an empty engine
record SizeInUseCheck(StorageEngine engine) {

    private static final int ROW_COUNT = 1_000;
    private static final int VALUE_BYTES = 2_000;
    private static final long TOTAL_VALUE_BYTES = (long) ROW_COUNT * VALUE_BYTES;

    /// @param exact whether the size must be right after each commit; if false, it must be right
    ///     only after a sync and a defragmentation
    void run(boolean exact) {
        long empty = inUseBytes(exact);
        addRows(engine, ROW_COUNT);
        long added = inUseBytes(exact) - empty;
        assertTrue(exact ? added >= TOTAL_VALUE_BYTES && added <= 2 * TOTAL_VALUE_BYTES
                        : added >= TOTAL_VALUE_BYTES / 2 && added <= 4 * TOTAL_VALUE_BYTES,
                "the size in use grew by " + added + " for " + TOTAL_VALUE_BYTES + " random bytes");

        engine.commit(RecordedBatch.after(engine.lastCommit())
                .deleteRange(Table.KEY, new byte[0], Workload.revision(Long.MAX_VALUE, 0)));
        checkRelease(empty);
        long left = inUseBytes(exact) - empty;
        assertTrue(left <= TOTAL_VALUE_BYTES / (exact ? 10 : 2),
                "the size in use still counts " + left + " bytes of deleted rows");
    }

    /// If the engine implements `releasedSequence()`, checks that the sequence reaches the last
    /// commit, and that the size in use has dropped by then.
    private void checkRelease(long emptyBytes) {
        if (engine.releasedSequence().isEmpty()) {
            return;
        }
        engine.sync();
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            while (engine.releasedSequence().orElseThrow() < engine.lastCommit().sequence()) {
                LockSupport.parkNanos(1_000_000);
            }
        }, "releasedSequence() does not reach the last commit");
        long left = engine.sizes().inUseBytes() - emptyBytes;
        assertTrue(left <= TOTAL_VALUE_BYTES / 2,
                "the size in use counts " + left + " bytes of released rows");
    }

    /// Commits new rows whose values cannot be compressed.
    static void addRows(StorageEngine engine, int rows) {
        RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
        Random random = new Random(batch.sequence());
        for (int row = 0; row < rows; row++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            batch.put(Table.KEY, Workload.revision(batch.sequence(), row), value);
        }
        engine.commit(batch);
    }

    private long inUseBytes(boolean exact) {
        if (!exact) {
            engine.sync();
            engine.defragment();
        }
        StorageEngine.Sizes sizes = engine.sizes();
        assertTrue(sizes.totalBytes() >= sizes.inUseBytes(), sizes::toString);
        return sizes.inUseBytes();
    }
}
