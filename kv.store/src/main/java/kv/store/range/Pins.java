package kv.store.range;

import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.ErrorCode;
import kv.api.KvException;

/// Prevents compaction from removing history that is being read. History below the *floor* may
/// already be removed.
///
/// A compaction has two steps. kvd-apply first publishes it, after which new requests below it are
/// refused. When no reader has a lower revision pinned, kvd-apply raises the floor, and only then
/// removes the history from index and engine. A pin is held during one computation. While a
/// response waits for its client, its revision is only *kept*: compaction waits for it too, but not
/// longer than a minute.
///
/// There are two ways to read, both safe on any thread:
///
/// - pin the revision, which keeps the floor at or below it until it is unpinned;
/// - read without a pin and check the floor afterwards: if it is above the revision, the result may
///   be incomplete and must be discarded.
///
/// A reader writes its pin and then reads the floor; kvd-apply writes the floor and then reads the
/// pins. If both do so at the same time, at least one of them sees the other's write and retreats.
public final class Pins {

    private final ConcurrentSkipListMap<Long, Integer> held = new ConcurrentSkipListMap<>();
    private final ConcurrentSkipListMap<Long, Integer> kept = new ConcurrentSkipListMap<>();
    private volatile long floor;
    private volatile long removedBelow;
    private volatile boolean retired;
    private volatile boolean stopped;
    private final CompletableFuture<Void> succeeded = new CompletableFuture<>();

    /// @param floor the compact revision when the state was loaded
    public Pins(long floor) {
        this.floor = floor;
        removedBelow = floor;
    }

    /// The revision below which nothing may be read without a pin. It is above all revisions once
    /// the state is replaced, and may be too high for a moment while a compaction tests the pins.
    public long floor() {
        return floor;
    }

    /// The revision below which a compaction has removed history, or is removing it.
    public long removedBelow() {
        return removedBelow;
    }

    /// Keeps the floor at or below `revision`.
    ///
    /// @return false if the floor is already above `revision`; then nothing is pinned
    public boolean pin(long revision) {
        add(held, revision);
        if (floor > revision) {
            unpin(revision);
            return false;
        }
        return true;
    }

    /// Releases a revision that was pinned by [#pin].
    public void unpin(long revision) {
        remove(held, revision);
    }

    /// Makes compaction wait for a response that contains `revision`, but only for a limited time.
    /// So each read of a part still needs a [#pin].
    public Kept keep(long revision) {
        add(kept, revision);
        return new Kept(revision);
    }

    /// A revision for which compaction waits until this object is closed. Any thread.
    public final class Kept implements AutoCloseable {

        private final long revision;
        private final AtomicBoolean open = new AtomicBoolean(true);

        private Kept(long revision) {
            this.revision = revision;
        }

        /// The revision.
        public long revision() {
            return revision;
        }

        boolean in(Pins state) {
            return state == Pins.this;
        }

        /// Lets compaction continue. Only the first call has an effect.
        @Override
        public void close() {
            if (open.compareAndSet(true, false)) {
                remove(kept, revision);
            }
        }
    }

    private static void add(ConcurrentSkipListMap<Long, Integer> revisions, long revision) {
        revisions.merge(revision, 1, Integer::sum);
    }

    private static void remove(ConcurrentSkipListMap<Long, Integer> revisions, long revision) {
        revisions.computeIfPresent(revision, (key, count) -> count == 1 ? null : count - 1);
    }

    /// Rejects new pins because another state has replaced this one. Existing pins remain. Called
    /// on kvd-apply.
    public void retire() {
        retired = true;
        setFloor(Long.MAX_VALUE);
    }

    /// Called when the state that replaces this one is published.
    public void succeeded() {
        succeeded.complete(null);
    }

    /// Waits while this state is retired and the next one is not published, unless the member
    /// stops. That may take as long as a start, so an event loop must not call it.
    public void awaitSuccessor() {
        if (retired) {
            succeeded.join();
        }
    }

    /// Whether another state has replaced this one.
    public boolean retired() {
        return retired;
    }

    /// Ends all reads, also those in progress, because the member stops. Any thread.
    public void stop() {
        stopped = true;
        succeeded.complete(null);
    }

    /// Whether the member stops.
    public boolean stopped() {
        return stopped;
    }

    /// Called for each row of a read that may take long.
    ///
    /// @throws KvException if the member stops
    public void requireRunning() {
        if (stopped) {
            throw new KvException(ErrorCode.STOPPED);
        }
    }

    /// Number of pinned revisions, counting each pin.
    public int readers() {
        return held.values().stream().mapToInt(Integer::intValue).sum();
    }

    /// Whether nothing is pinned.
    public boolean unused() {
        return held.isEmpty();
    }

    /// Whether a response needs history below `revision`. A response whose history is already
    /// removed does not count, or a client that never reads would delay every later compaction.
    public boolean keptBelow(long revision) {
        // Pins first: a reader keeps its revision before it releases the pin.
        if (anyBelow(held, revision)) {
            return true;
        }
        Long lowest = kept.ceilingKey(floor);
        return lowest != null && lowest < revision;
    }

    /// Raises the floor to `revision`, unless a lower revision is pinned. Called on kvd-apply.
    ///
    /// @return whether the floor was raised
    public boolean raise(long revision) {
        long before = floor;
        setFloor(revision);
        if (anyBelow(held, revision)) {
            floor = before;
            return false;
        }
        removedBelow = revision;
        return true;
    }

    /// Sets the floor before any later read of the pins. The skip list reads with plain loads,
    /// which arm64 may execute before an earlier volatile write. A reader needs no fence, because
    /// it adds its pin with an atomic operation.
    private void setFloor(long revision) {
        floor = revision;
        VarHandle.fullFence();
    }

    private static boolean anyBelow(ConcurrentSkipListMap<Long, Integer> revisions, long bound) {
        Map.Entry<Long, Integer> lowest = revisions.firstEntry();
        return lowest != null && lowest.getKey() < bound;
    }
}
