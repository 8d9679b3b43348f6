package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kv.raft.model.Ready.HardStateChange;
import kv.raft.model.Ready.Persist;
import kv.raft.model.SnapshotMeta;

/// The log writes that the Raft core has requested and that are not finished, oldest first.
/// Confined to kvd-raft.
///
/// - A change of only the commit index is not written at once, but with the next write or tick, or
///   at shutdown.
/// - A write that contains only messages is not sent to the disk. It is finished after the writes
///   before it, because its messages acknowledge their data.
/// - While a snapshot is being installed, no later write is finished.
///
/// ```
///   held commit ─┐
///   write ───────┴► in flight ── durable ──► finished, in order
/// ```
final class LogWrites {

    private static final int HANGING_TIMEOUTS = 10;

    private final ArrayDeque<Persist> underWay = new ArrayDeque<>();
    private final List<Runnable> received = new ArrayList<>();
    private final ArrayDeque<Receipt> receipts = new ArrayDeque<>();
    private final Consumer<Persist> disk;
    private Persist heldCommit;
    private long handedOn;
    private long durable;
    private boolean installing;
    private int ticksWithoutProgress;

    /// Reports that a message's entries are durable once the write `sequence` is.
    private record Receipt(long sequence, Runnable taken) {
    }

    /// @param disk receives the writes in order; [#durable] reports their completion
    LogWrites(Consumer<Persist> disk) {
        this.disk = disk;
    }

    /// Adds a write, and passes it to the disk unless it can wait.
    void add(Persist write) {
        if (write.mustSync()) {
            handOn(heldCommit == null ? write : withCommit(write));
            return;
        }
        if (write.change() != HardStateChange.NONE) {
            heldCommit = commitOf(write);
        }
        if (!write.messages().isEmpty()) {
            underWay.add(write);
        }
    }

    private static Persist commitOf(Persist write) {
        return new Persist(write.sequence(), HardStateChange.COMMIT,
                write.hardState(), write.snapshot(), write.entries(), List.of());
    }

    private static Persist withCommit(Persist write) {
        if (write.change() != HardStateChange.NONE) {
            return write;
        }
        return new Persist(write.sequence(), HardStateChange.COMMIT,
                write.hardState(), write.snapshot(), write.entries(), write.messages());
    }

    void handOnHeldCommit() {
        if (heldCommit != null) {
            handOn(heldCommit);
        }
    }

    private void handOn(Persist write) {
        heldCommit = null;
        handedOn = write.sequence();
        underWay.add(write);
        disk.accept(write);
    }

    /// Called when every write up to this sequence number is durable.
    void durable(long sequence) {
        if (sequence > durable) {
            durable = sequence;
            ticksWithoutProgress = 0;
        }
    }

    /// Called when the core has got entries from a leader. They count against the limit of their
    /// connection until they are durable, so that a slow disk holds the leader back.
    ///
    /// @param taken run by [#acknowledge] when they are durable
    void received(Runnable taken) {
        received.add(taken);
    }

    /// Runs the callbacks of [#received] whose entries are durable. Called when all writes that the
    /// core has requested are added.
    void acknowledge() {
        received.forEach(taken -> receipts.add(new Receipt(handedOn, taken)));
        received.clear();
        while (!receipts.isEmpty() && receipts.peek().sequence() <= durable) {
            receipts.poll().taken().run();
        }
    }

    /// Returns the oldest write if it can be finished now, otherwise null. Only writes that must be
    /// synced wait for the disk.
    Persist peekDurable() {
        Persist oldest = underWay.peek();
        boolean waits = installing || oldest == null
                || oldest.mustSync() && oldest.sequence() > durable;
        return waits ? null : oldest;
    }

    /// Removes and returns the oldest write.
    Persist finish() {
        installing = false;
        return underWay.poll();
    }

    /// Called when the state machine begins to install the snapshot of the oldest write.
    void install() {
        installing = true;
    }

    /// Whether an unfinished write contains this snapshot.
    boolean holds(SnapshotMeta snapshot) {
        return underWay.stream().anyMatch(write -> write.snapshot().equals(snapshot));
    }

    /// Whether an unfinished write contains any snapshot.
    boolean holdsSnapshot() {
        return underWay.stream().anyMatch(write -> write.snapshot().index() > 0);
    }

    /// Called for each tick.
    void tick() {
        ticksWithoutProgress = handedOn > durable ? ticksWithoutProgress + 1 : 0;
    }

    /// Whether the disk has worked on one write for more than a tick.
    boolean stalled() {
        return ticksWithoutProgress > 1;
    }

    /// Whether one write has lasted so long that the member must no longer wait for it. A leader
    /// that hears nobody would otherwise keep the others from an election for ever.
    boolean hangs(int electionTicks) {
        return ticksWithoutProgress > HANGING_TIMEOUTS * electionTicks;
    }
}
