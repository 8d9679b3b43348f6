package kv.tck;

import static org.junit.jupiter.api.Assertions.fail;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;

/// Checks that reads and commits continue during a defragmentation: none may block for half of the
/// defragmentation's duration. A busy machine causes pauses too, so one round without such a pause
/// is enough to pass.
///
/// @param engine an empty engine
record DefragmentPauseCheck(StorageEngine engine) {

    private static final int MAX_ROUNDS = 10;
    private static final int ROW_COUNT = 8_000;

    /// Pauses below this length are ignored, because the operating system's scheduler causes them
    /// too.
    private static final long NEGLIGIBLE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    void run() throws InterruptedException, ExecutionException {
        SizeInUseCheck.addRows(engine, ROW_COUNT);
        engine.sync();
        try (ExecutorService other = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < MAX_ROUNDS; round++) {
                Future<Long> duration = other.submit(() -> durationNs(engine::defragment));
                long pause = 0;
                do {
                    pause = Math.max(pause, durationNs(this::readAndCommit));
                } while (!duration.isDone());
                if (pause < Math.max(NEGLIGIBLE_PAUSE_NS, duration.get() / 2)) {
                    return;
                }
            }
        }
        fail("ONLINE_DEFRAGMENT, but a read or a commit waited for each defragmentation");
    }

    private void readAndCommit() {
        engine.get(Table.KEY, Workload.revision(1, 0));
        engine.commit(RecordedBatch.after(engine.lastCommit()).put(Table.META, "k", "v"));
    }

    private static long durationNs(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return System.nanoTime() - start;
    }
}
