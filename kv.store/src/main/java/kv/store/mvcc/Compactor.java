package kv.store.mvcc;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.store.engine.CompactionPass;
import kv.store.engine.CompactionPass.Order;
import kv.store.engine.CompactionTimes;
import kv.store.engine.EngineCommitter;
import kv.store.watch.WatchFeed;

/// Removes compacted history, one compaction after the other: first from the index, in short slices
/// between apply batches, then from the engine with a [CompactionPass]. Confined to kvd-apply.
///
/// A compaction begins when the previous one has finished, when its revision is published, and when
/// no reader has pinned an older revision. For responses and watchers that need older history, it
/// waits until a minute after it was accepted. One that hurries does not wait for them, and makes
/// no pauses.
final class Compactor {

    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int SLICE_LEAVES = 4;

    private final StoreState state;
    private final EngineCommitter committer;
    private final CompactionTimes times;
    private final ArrayDeque<Accepted> waiting = new ArrayDeque<>();
    private CompletableFuture<Void> newest = CompletableFuture.completedFuture(null);
    private Order current;
    /// Null until the index is pruned.
    private CompactionPass pass;
    private volatile boolean unfinished;
    private byte[] next;
    private long prunedBytes;

    /// A compaction that has not begun.
    ///
    /// @param patientUntilNs the end of its wait for clients
    private record Accepted(Order order, long patientUntilNs) {
    }

    /// @param times receives the duration of each step
    Compactor(StoreState state, EngineCommitter committer, CompactionTimes times) {
        this.times = times;
        this.state = state;
        this.committer = committer;
    }

    /// Queues an accepted compaction.
    ///
    /// @param hashed whether the hash that this compaction computes is kept
    /// @return a future completed when its deletions are committed
    CompletableFuture<Void> add(long revision, long previous, boolean hashed) {
        return add(revision, previous, hashed, state.batches.open().sequence());
    }

    /// Queues a compaction that was accepted before a restart and not finished. All its rows are
    /// already in the engine.
    void resume(long revision, long previous) {
        add(revision, previous, false, 0);
    }

    private CompletableFuture<Void> add(
            long revision, long previous, boolean hashed, long batchSequence) {
        newest = new CompletableFuture<>();
        waiting.add(new Accepted(new Order(revision, previous, hashed, batchSequence, newest),
                times.nowNs() + PATIENCE_NS));
        unfinished = true;
        return newest;
    }

    /// Replaces the compactions that have not begun by the newest one, which leaves the same rows.
    /// The futures of the others are completed at once, so no client may wait for them.
    void merge() {
        while (waiting.size() > 1) {
            Order skipped = waiting.remove().order();
            Order later = waiting.remove().order();
            skipped.finished().complete(null);
            waiting.addFirst(new Accepted(new Order(later.revision(), skipped.previous(), false,
                    later.batchSequence(), later.finished()), times.nowNs()));
        }
    }

    /// Returns a future that is completed when the newest compaction has finished.
    CompletableFuture<Void> newest() {
        return newest;
    }

    /// Whether a compaction has begun and not ended.
    boolean running() {
        return current != null;
    }

    /// Whether a compaction was accepted and has not ended. Any thread.
    boolean unfinished() {
        return unfinished;
    }

    /// The heap that the running compaction has freed. A restart would need it again, because the
    /// engine still has the rows.
    long prunedBytes() {
        return Math.max(0, prunedBytes);
    }

    /// Whether the next compaction has not begun.
    boolean waits() {
        return current == null && !waiting.isEmpty();
    }

    /// Completes all waiting futures without compacting, because a snapshot has replaced this
    /// state.
    void abandon() {
        if (current != null) {
            current.finished().complete(null);
        }
        waiting.forEach(accepted -> accepted.order().finished().complete(null));
    }

    /// Removes compacted history from some leaves of the index.
    ///
    /// @param publishedRevision compact revision of the newest view
    /// @param watch knows which history the watchers need
    /// @return whether there may be more to do, here or on kvd-engine
    boolean slice(long publishedRevision, WatchFeed watch, boolean hurry) {
        if (current == null && !begin(publishedRevision, watch, hurry)) {
            return false;
        }
        if (pass != null) {
            pass.hurry(hurry);
            return ended();
        }
        long startNs = times.nowNs();
        prune();
        times.pruned(startNs);
        return true;
    }

    private boolean begin(long publishedRevision, WatchFeed watch, boolean hurry) {
        Accepted first = waiting.peek();
        if (first == null || first.order().revision() > publishedRevision) {
            return false;
        }
        long revision = first.order().revision();
        boolean patient = !hurry && times.nowNs() - first.patientUntilNs() < 0;
        if (patient && (state.pins.keptBelow(revision) || watch.needsHistoryBelow(revision))
                || !state.pins.raise(revision)) {
            return false;
        }
        current = waiting.remove().order();
        next = new byte[0];
        return true;
    }

    private boolean ended() {
        if (!current.finished().isDone()) {
            return false;
        }
        current = null;
        pass = null;
        prunedBytes = 0;
        unfinished = !waiting.isEmpty();
        return true;
    }

    private void prune() {
        long beforeBytes = state.index.neededBytes();
        for (int i = 0; i < SLICE_LEAVES && next != null; i++) {
            next = state.index.compact(next, current.revision());
        }
        prunedBytes += beforeBytes - state.index.neededBytes();
        if (next == null) {
            sealBatch();
            pass = new CompactionPass(current, state.index);
            committer.add(pass);
        }
    }

    /// Passes the open batch to kvd-engine at once if it contains the compaction: compacted rows
    /// are deleted only after that batch is committed, and a client may be waiting for it.
    private void sealBatch() {
        if (current.batchSequence() == state.batches.open().sequence()
                && !state.batches.backlogged()) {
            state.batches.seal();
        }
    }
}
