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
record SizeCheck(StorageEngine engine) {

    private static final int ROWS = 1_000;
    private static final int VALUE_BYTES = 2_000;
    private static final long BYTES = (long) ROWS * VALUE_BYTES;

    /// @param exact whether the size must be right after each commit; if false, it must be right
    ///     only after a sync and a defragmentation
    void run(boolean exact) {
        long empty = inUse(exact);
        addRows(engine, ROWS);
        long added = inUse(exact) - empty;
        assertTrue(exact ? added >= BYTES && added <= 2 * BYTES
                : added >= BYTES / 2 && added <= 4 * BYTES,
                "the size in use grew by " + added + " for " + BYTES + " random bytes");

        engine.commit(RecordedBatch.after(engine.lastCommit())
                .deleteRange(Table.KEY, new byte[0], Workload.revision(Long.MAX_VALUE, 0)));
        checkRelease(empty);
        long left = inUse(exact) - empty;
        assertTrue(left <= BYTES / (exact ? 10 : 2),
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
        assertTrue(left <= BYTES / 2, "the size in use counts " + left + " bytes of released rows");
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

    private long inUse(boolean exact) {
        if (!exact) {
            engine.sync();
            engine.defragment();
        }
        StorageEngine.Sizes sizes = engine.sizes();
        assertTrue(sizes.totalBytes() >= sizes.inUseBytes(), sizes::toString);
        return sizes.inUseBytes();
    }
}
