package kv.store.mvcc;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.store.engine.CompactionPass;
import kv.store.engine.CompactionPass.Order;
import kv.store.engine.CompactionTimes;
import kv.store.engine.EngineCommitter;

/// Removes compacted history, one compaction after the other: first from the index, in short slices
/// between apply batches, then from the engine with a [CompactionPass]. Confined to kvd-apply.
///
/// A compaction begins when the previous one has finished, when its revision is published, and when
/// no reader has pinned an older revision. If a response with an older revision is being sent, the
/// compaction waits for it for up to a minute.
final class Compactor {

    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long NOT_WAITING = Long.MIN_VALUE;

    private final StoreState state;
    private final EngineCommitter committer;
    private final CompactionTimes times;
    private final ArrayDeque<Order> waiting = new ArrayDeque<>();
    private CompletableFuture<Void> newest = CompletableFuture.completedFuture(null);
    private Order current;
    private long waitingSinceNs = NOT_WAITING;
    private boolean pruned;
    private byte[] next;
    private long prunedBytes;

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
        waiting.add(new Order(revision, previous, hashed, batchSequence, newest));
        return newest;
    }

    /// Replaces the compactions that have not begun by the newest one, which leaves the same rows.
    /// The futures of the others are completed at once, so no client may wait for them.
    void merge() {
        while (waiting.size() > 1) {
            Order skipped = waiting.remove();
            Order later = waiting.remove();
            skipped.finished().complete(null);
            waiting.addFirst(new Order(later.revision(), skipped.previous(), false,
                    later.batchSequence(), later.finished()));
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

    /// Whether the running compaction or the next one will remove more from the index.
    boolean hasMoreToPrune() {
        return current != null && (!pruned || !waiting.isEmpty());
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
        waiting.forEach(order -> order.finished().complete(null));
    }

    /// Removes compacted history from some leaves of the index.
    ///
    /// @param publishedRevision compact revision of the newest view
    /// @return whether there may be more to do, here or on kvd-engine
    boolean slice(long publishedRevision, int leaves) {
        if (current == null && !begin(publishedRevision)) {
            return false;
        }
        if (pruned) {
            return ended();
        }
        long startNs = times.nowNs();
        prune(leaves);
        times.pruned(startNs);
        return true;
    }

    private boolean begin(long publishedRevision) {
        Order order = waiting.peek();
        if (order == null || order.revision() > publishedRevision
                || waitsForClients(order.revision()) || !state.pins.raise(order.revision())) {
            return false;
        }
        current = waiting.remove();
        waitingSinceNs = NOT_WAITING;
        pruned = false;
        next = new byte[0];
        return true;
    }

    private boolean waitsForClients(long revision) {
        if (!state.pins.keptBelow(revision)) {
            return false;
        }
        if (waitingSinceNs == NOT_WAITING) {
            waitingSinceNs = times.nowNs();
        }
        return times.nowNs() - waitingSinceNs < PATIENCE_NS;
    }

    private boolean ended() {
        if (!current.finished().isDone()) {
            return false;
        }
        current = null;
        prunedBytes = 0;
        return !waiting.isEmpty();
    }

    private void prune(int leaves) {
        long beforeBytes = state.index.neededBytes();
        for (int i = 0; i < leaves && next != null; i++) {
            next = state.index.compact(next, current.revision());
        }
        prunedBytes += beforeBytes - state.index.neededBytes();
        pruned = next == null;
        if (pruned) {
            sealBatch();
            committer.add(new CompactionPass(current, state.index));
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
