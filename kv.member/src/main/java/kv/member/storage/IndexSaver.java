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
/// A file is due when the rows that a start would read cost about twice the bytes of the index.
/// With small values, that is when a fifteenth of the versions are new. It is also due after a
/// compaction, because the next one of Kubernetes or of a schedule would pass an older file. It
/// replaces the previous file only when the engine has synced its state, so a crash leaves a file
/// that fits.
public final class IndexSaver implements Loop {

    /// The pause after writing, also if that was in vain, is this many times as long.
    private static final int PAUSE_FACTOR = 32;
    /// Under load the engine is synced within this time anyway.
    private static final long SYNC_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    /// The minimum cost counts once for each such part of the index.
    private static final long INDEX_BYTES = 32L << 20;
    /// Against the size of the index, only one in this many bytes of values counts. Otherwise the
    /// files would add a half to what large values write to the log.
    private static final int VALUE_SHARE = 8;
    /// The file must leave this many times the minimum cost free for the log and the engine.
    private static final int ROOM_FACTOR = 4;

    private final Parts parts;
    private final long minCostBytes;
    /// Null while no file is being made.
    private Attempt attempt;
    /// The engine's commits up to the file. Negative for a file of an earlier run.
    private RowCount saved;
    private long pauseEndNs = Long.MIN_VALUE;
    private long retryNs = Long.MIN_VALUE;
    private long deadlineNs = Long.MAX_VALUE;
    private volatile boolean closed;

    /// What the saver works with.
    ///
    /// @param engineBytes the size of the engine on disk
    /// @param disk runs the tasks that use the disk
    /// @param wakeup wakes the thread of this loop
    public record Parts(IndexFile file, MvccStore store, LongSupplier engineBytes, Executor disk,
            Wakeup wakeup) {
    }

    private enum Step { COMMIT, WRITE, SYNC, RENAME }

    /// The making of one file.
    private static final class Attempt {

        final IndexCheckpoint state;
        final RowCount rows;
        Step step = Step.COMMIT;
        long stepStartNs;
        /// Whether the latest task for the disk has succeeded.
        CompletableFuture<Boolean> task = CompletableFuture.completedFuture(true);

        Attempt(IndexCheckpoint state) {
            this.state = state;
            rows = state.committedRows();
        }
    }

    /// @param minCostBytes no file is written to spare a start less, see [RowCount#costBytes]
    public IndexSaver(Parts parts, long minCostBytes) {
        this.parts = parts;
        this.minCostBytes = minCostBytes;
        saved = RowCount.NONE.minus(parts.file.startRows());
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
        if (!attempt.task.join() || attempt.state.replaced() || passed(attempt.state)) {
            parts.file.discard();
            boolean overtaken = attempt.state.replaced() || compactedSince(attempt.state);
            retryNs = overtaken ? nowNs : nowNs + RETRY_NS;
            attempt = null;
            return 1;
        }
        return advance(nowNs) ? 1 : 0;
    }

    private boolean passed(IndexCheckpoint state) {
        return state.origin().passedBy(parts.store.view().compactRevision());
    }

    private boolean compactedSince(IndexCheckpoint state) {
        return parts.store.view().compactRevision() > state.origin().compactRevision();
    }

    /// Later compactions wait for the writing. They must not if the file has become useless, or if
    /// they hurry. Called on the thread that writes.
    private boolean canceled(IndexCheckpoint state) {
        return closed || passed(state) || compactedSince(state) && parts.store.compactionFirst();
    }

    private boolean begin(long nowNs) {
        IndexCheckpoint state = parts.file.checkpoint(parts.store).orElse(null);
        if (state == null || parts.file.has(state.origin())) {
            return false;
        }
        if (parts.file.deleteIfUseless(state.origin())) {
            retryNs = Long.MIN_VALUE; // the disk has more room now
        }
        RowCount unsaved = parts.file.followsCompaction(state.origin())
                ? state.committedRows().minus(saved)
                : new RowCount(parts.store.view().keyCount(), parts.engineBytes.getAsLong());
        if (!due(unsaved)) {
            return false;
        }
        long earliestNs = Math.max(retryNs, pauseEndNs);
        if (nowNs < earliestNs) {
            deadlineNs = earliestNs;
            return false;
        }
        attempt = new Attempt(state);
        return true;
    }

    private boolean due(RowCount unsaved) {
        long weight = new RowCount(unsaved.rows(), unsaved.sizeBytes() / VALUE_SHARE).costBytes();
        return unsaved.costBytes() >= minCostBytes
                && weight / minCostBytes >= parts.store.footprint().usedBytes() / INDEX_BYTES;
    }

    /// Goes to the next step, if the current one has ended.
    private boolean advance(long nowNs) {
        IndexCheckpoint state = attempt.state;
        switch (attempt.step) {
            case COMMIT -> {
                if (!state.committed()) {
                    return false;
                }
                long freeBytes = ROOM_FACTOR * minCostBytes + parts.store.footprint().usedBytes();
                enter(Step.WRITE, nowNs);
                run(() -> parts.file.write(state, freeBytes, () -> canceled(state)));
            }
            case WRITE -> enter(Step.SYNC, nowNs);
            case SYNC -> {
                if (!synced(nowNs)) {
                    return false;
                }
                enter(Step.RENAME, nowNs);
                run(() -> parts.file.adopt(state));
            }
            case RENAME -> {
                saved = attempt.rows;
                attempt = null;
            }
        }
        return true;
    }

    private void enter(Step step, long nowNs) {
        attempt.step = step;
        attempt.stepStartNs = nowNs;
    }

    private boolean synced(long nowNs) {
        IndexCheckpoint state = attempt.state;
        if (state.synced()) {
            return true;
        }
        if (nowNs < attempt.stepStartNs + SYNC_WAIT_NS) {
            deadlineNs = attempt.stepStartNs + SYNC_WAIT_NS;
            return false;
        }
        state.sync();
        return true;
    }

    private void run(BooleanSupplier task) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        attempt.task = result;
        parts.disk.execute(() -> {
            try {
                result.complete(task.getAsBoolean());
            } finally {
                result.complete(false);
                parts.wakeup.wake();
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
