package kv.member.storage;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.store.mvcc.IndexCheckpoint;
import kv.store.mvcc.MvccStore;
import kv.store.rows.RowCount;

/// Saves the key index while the member runs, so that a start after a crash reads few rows. Runs on
/// `kvd-engine`, after the engine's loop; another thread uses the disk.
///
/// A new index file is due when the rows that a start would read cost about twice the bytes of the
/// index. With small values, that is when a fifteenth of the versions are new. A file is also due
/// after a compaction, because the next compaction by Kubernetes or a schedule would make an older
/// file useless. The new file replaces the previous one only when the engine has synced its state,
/// so a crash leaves a file that matches the engine.
public final class KeyIndexSaver implements Loop {

    /// After writing an index file, even in vain, the saver pauses this many times as long as the
    /// writing took.
    private static final int PAUSE_FACTOR = 32;
    /// How long the saver waits for a sync of the engine before it forces one. Under load the
    /// engine is synced within this time anyway.
    private static final long SYNC_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    /// A larger index is saved more rarely: the unsaved rows must cost `minCostBytes` once for
    /// each part of the index that has this size.
    private static final long INDEX_BYTES_PER_MIN_COST = 32L << 20;
    /// Divides the bytes of unsaved values when they are weighed against the size of the index.
    /// Otherwise the index files would add a half to what large values write to the log.
    private static final int VALUE_BYTES_DIVISOR = 8;
    /// The index file must leave this multiple of `minCostBytes` free on the disk, for the log and
    /// the engine.
    private static final int FREE_SPACE_FACTOR = 4;

    private final Dependencies dependencies;
    private final long minCostBytes;
    /// The save that is in progress; null if there is none.
    private Attempt attempt;
    /// The rows that the engine had committed when the current index file was made. Negative for a
    /// file of an earlier run.
    private RowCount savedRows;
    private long pauseEndNs = Long.MIN_VALUE;
    private long retryAtNs = Long.MIN_VALUE;
    private long deadlineNs = Long.MAX_VALUE;
    private volatile boolean closed;

    /// The components that the saver of the key index uses.
    ///
    /// @param engineBytes the size of the engine on disk
    /// @param diskExecutor runs the tasks that use the disk
    /// @param wakeup wakes the thread of this loop
    public record Dependencies(IndexFile file, MvccStore store, LongSupplier engineBytes,
            Executor diskExecutor, Wakeup wakeup) {
    }

    private enum Step { COMMIT, WRITE, SYNC, RENAME }

    /// The progress of saving one index file.
    private static final class Attempt {

        final IndexCheckpoint state;
        final RowCount rows;
        Step step = Step.COMMIT;
        long stepStartNs;
        /// The latest task on the disk thread; completes with whether it has succeeded.
        CompletableFuture<Boolean> task = CompletableFuture.completedFuture(true);

        Attempt(IndexCheckpoint state) {
            this.state = state;
            rows = state.committedRows();
        }
    }

    /// @param minCostBytes the least cost of reading rows that an index file must spare a start,
    ///     see [RowCount#startupCostBytes]
    public KeyIndexSaver(Dependencies dependencies, long minCostBytes) {
        this.dependencies = dependencies;
        this.minCostBytes = minCostBytes;
        savedRows = RowCount.NONE.minus(dependencies.file.startRows());
    }

    @Override
    public int doWork(long nowNs) {
        deadlineNs = Long.MAX_VALUE;
        if (attempt == null) {
            return begin(nowNs) ? 1 : 0;
        }
        if (!attempt.task.isDone()) {
            return 0;
        }
        if (attempt.step == Step.WRITE) {
            pauseEndNs = nowNs + PAUSE_FACTOR * (nowNs - attempt.stepStartNs);
        }
        if (!attempt.task.join() || attempt.state.isReplaced()
                || isOutdatedByCompaction(attempt.state)) {
            dependencies.file.discard();
            boolean overtaken = attempt.state.isReplaced() || compactedSince(attempt.state);
            retryAtNs = overtaken ? nowNs : nowNs + RETRY_NS;
            attempt = null;
            return 1;
        }
        return advance(nowNs) ? 1 : 0;
    }

    private boolean isOutdatedByCompaction(IndexCheckpoint state) {
        return state.origin().isInvalidatedBy(dependencies.store.view().compactRevision());
    }

    private boolean compactedSince(IndexCheckpoint state) {
        return dependencies.store.view().compactRevision() > state.origin().compactRevision();
    }

    /// Whether to stop writing the index file. Later compactions wait for the writing, which they
    /// must not if the file has become useless, or if they hurry. Called on the thread that writes.
    private boolean shouldCancel(IndexCheckpoint state) {
        return closed || isOutdatedByCompaction(state)
                || compactedSince(state) && dependencies.store.compactionFirst();
    }

    private boolean begin(long nowNs) {
        IndexCheckpoint state = dependencies.file.checkpoint(dependencies.store).orElse(null);
        if (state == null || dependencies.file.has(state.origin())) {
            return false;
        }
        if (dependencies.file.deleteIfUseless(state.origin())) {
            retryAtNs = Long.MIN_VALUE; // the disk has more free space now
        }
        RowCount unsaved = dependencies.file.followsCompaction(state.origin())
                ? state.committedRows().minus(savedRows)
                : new RowCount(dependencies.store.view().keyCount(),
                        dependencies.engineBytes.getAsLong());
        if (!isSaveDue(unsaved)) {
            return false;
        }
        long earliestNs = Math.max(retryAtNs, pauseEndNs);
        if (nowNs < earliestNs) {
            deadlineNs = earliestNs;
            return false;
        }
        attempt = new Attempt(state);
        return true;
    }

    private boolean isSaveDue(RowCount unsaved) {
        long weight = new RowCount(unsaved.rows(), unsaved.sizeBytes() / VALUE_BYTES_DIVISOR)
                .startupCostBytes();
        return unsaved.startupCostBytes() >= minCostBytes
                && weight / minCostBytes
                        >= dependencies.store.footprint().usedBytes() / INDEX_BYTES_PER_MIN_COST;
    }

    /// Moves the save in progress to its next step if the current step has ended, and returns
    /// whether it did.
    private boolean advance(long nowNs) {
        IndexCheckpoint state = attempt.state;
        switch (attempt.step) {
            case COMMIT -> {
                if (!state.isCommitted()) {
                    return false;
                }
                long freeBytes = FREE_SPACE_FACTOR * minCostBytes
                        + dependencies.store.footprint().usedBytes();
                enter(Step.WRITE, nowNs);
                runOnDiskThread(() ->
                        dependencies.file.write(state, freeBytes, () -> shouldCancel(state)));
            }
            case WRITE -> enter(Step.SYNC, nowNs);
            case SYNC -> {
                if (!syncIfOverdue(nowNs)) {
                    return false;
                }
                enter(Step.RENAME, nowNs);
                runOnDiskThread(() -> dependencies.file.adopt(state));
            }
            case RENAME -> {
                savedRows = attempt.rows;
                attempt = null;
            }
        }
        return true;
    }

    private void enter(Step step, long nowNs) {
        attempt.step = step;
        attempt.stepStartNs = nowNs;
    }

    /// Returns whether the engine has synced the saved state. Forces the sync once it is overdue.
    private boolean syncIfOverdue(long nowNs) {
        IndexCheckpoint state = attempt.state;
        if (state.isSynced()) {
            return true;
        }
        if (nowNs < attempt.stepStartNs + SYNC_WAIT_NS) {
            deadlineNs = attempt.stepStartNs + SYNC_WAIT_NS;
            return false;
        }
        state.sync();
        return true;
    }

    private void runOnDiskThread(BooleanSupplier task) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        attempt.task = result;
        dependencies.diskExecutor.execute(() -> {
            try {
                result.complete(task.getAsBoolean());
            } finally {
                result.complete(false);
                dependencies.wakeup.wake();
            }
        });
    }

    @Override
    public long nextDeadlineNs() {
        return deadlineNs;
    }

    @Override
    public void onClose() {
        closed = true;
    }
}
