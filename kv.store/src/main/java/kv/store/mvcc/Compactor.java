package kv.store.mvcc;

import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.store.engine.CompactionPass;
import kv.store.engine.CompactionPass.Order;
import kv.store.engine.CompactionTimes;
import kv.store.engine.EngineCommitter;
import kv.store.engine.KeptTombstones;
import kv.store.engine.SnapshotSizeEstimate;
import kv.store.memory.MemoryShare;
import kv.store.watch.WatchFeed;

/// Removes compacted history, one compaction after the other: first from the engine with a
/// [CompactionPass], then from the index, in short slices between apply batches. So the index, and
/// any saved copy of it, knows all rows that are still to be deleted. Confined to kvd-apply.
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
    private final KeptTombstones tombstones;
    private final SnapshotSizeEstimate snapshotSize;
    private final ArrayDeque<Accepted> waiting = new ArrayDeque<>();
    private CompletableFuture<Void> newest = CompletableFuture.completedFuture(null);
    private Accepted current;
    /// Null when the rows are deleted.
    private CompactionPass pass;
    private volatile boolean unfinished;
    private byte[] next;

    /// A compaction that has not ended.
    ///
    /// @param hashable whether the previous one had finished; otherwise etcd keeps no hash
    /// @param patientUntilNs the end of its wait for clients
    /// @param writtenBytes see [CompactionPass#reportTo]
    private record Accepted(Order order, boolean hashable, long patientUntilNs, long writtenBytes,
            CompletableFuture<Void> finished) {
    }

    /// @param times receives the duration of each step
    Compactor(StoreState state, EngineCommitter committer, CompactionTimes times) {
        this.times = times;
        this.state = state;
        this.committer = committer;
        snapshotSize = new SnapshotSizeEstimate(state.compactRevision, state.revision);
        tombstones = new KeptTombstones(committer.engine(), state.compactRevision, times::nowNs,
                snapshotSize::onLoadedTombstone);
    }

    SnapshotSizeEstimate snapshotSize() {
        return snapshotSize;
    }

    KeptTombstones tombstones() {
        return tombstones;
    }

    /// Queues an accepted compaction.
    ///
    /// @return a future completed when its history has left engine and index
    CompletableFuture<Void> add(long revision, long previous) {
        return add(new Order(revision, previous, OptionalLong.of(state.revision),
                state.batches.open().sequence()), newest.isDone());
    }

    /// Queues a compaction that was accepted before a restart and not finished. All its rows are
    /// already in the engine.
    void resume(long revision, long previous) {
        add(new Order(revision, previous, OptionalLong.empty(), 0), false);
    }

    private CompletableFuture<Void> add(Order order, boolean hashable) {
        newest = new CompletableFuture<>();
        waiting.add(new Accepted(order, hashable, times.nowNs() + PATIENCE_NS,
                snapshotSize.writtenBytes(), newest));
        unfinished = true;
        return newest;
    }

    /// Replaces the compactions that have not begun by the newest one, which leaves the same rows.
    /// The futures of the others are completed at once, so no client may wait for them.
    void merge() {
        while (waiting.size() > 1) {
            Accepted skipped = waiting.remove();
            Accepted later = waiting.remove();
            skipped.finished().complete(null);
            Order both = new Order(later.order().revision(), skipped.order().previous(),
                    later.order().acceptedAt(), later.order().batchSequence());
            waiting.addFirst(new Accepted(
                    both, false, times.nowNs(), later.writtenBytes(), later.finished()));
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
        waiting.forEach(accepted -> accepted.finished().complete(null));
    }

    /// Begins a compaction, or removes its history from some leaves of the index.
    ///
    /// @param publishedRevision compact revision of the newest view
    /// @param watch knows which history the watchers need
    /// @param hashed whether a compaction that begins computes etcd's hash
    /// @return whether there may be more to do, here or on kvd-engine
    boolean slice(long publishedRevision, WatchFeed watch, boolean hurry, BooleanSupplier hashed) {
        if (current == null) {
            if (!raiseFloor(publishedRevision, watch, hurry)) {
                return false;
            }
            begin(hashed.getAsBoolean());
            return true;
        }
        if (pass != null && !pass.finished()) {
            return pass.hurry(hurry);
        }
        if (pass != null) {
            pass.reportTo(tombstones, snapshotSize, current.writtenBytes());
            pass = null;
        }
        if (next == null) {
            end(); // in a slice of its own, when the store has measured the freed memory
            return true;
        }
        long startNs = times.nowNs();
        prune();
        times.pruned(startNs);
        return true;
    }

    private boolean raiseFloor(long publishedRevision, WatchFeed watch, boolean hurry) {
        Accepted first = waiting.peek();
        if (first == null || first.order().revision() > publishedRevision) {
            return false;
        }
        long revision = first.order().revision();
        boolean patient = !hurry && times.nowNs() - first.patientUntilNs() < 0;
        return !(patient && (state.pins.keptBelow(revision) || watch.needsHistoryBelow(revision)))
                && state.pins.raise(revision);
    }

    private void begin(boolean hashed) {
        current = waiting.remove();
        next = new byte[0];
        sealBatch();
        pass = new CompactionPass(current.order(), state.index, hashed && current.hashable(),
                state.memory.plannedBytes(MemoryShare.RECOVERY));
        committer.add(pass);
    }

    private void prune() {
        for (int i = 0; i < SLICE_LEAVES && next != null; i++) {
            next = state.index.compact(next, current.order().revision());
        }
    }

    private void end() {
        Accepted ended = current;
        current = null;
        unfinished = !waiting.isEmpty();
        ended.finished().complete(null);
    }

    /// Passes the open batch to kvd-engine at once if it contains the compaction: compacted rows
    /// are deleted only after that batch is committed, and a client may be waiting for it.
    private void sealBatch() {
        if (current.order().batchSequence() == state.batches.open().sequence()
                && !state.batches.backlogged()) {
            state.batches.seal();
        }
    }
}
