package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.raft.Status;
import kv.raft.model.Entry;

/// Decides how much of its log a leader keeps for members that are behind. Confined to kvd-raft.
///
/// - The entries that an active member does not have yet, up to a million. If it needs more, a
///   snapshot is faster.
/// - All entries after a snapshot that was sent to a member, until it has caught up. Otherwise,
///   under a steady load, it would need another snapshot as soon as it had installed the first,
///   again and again.
/// - The entries that a silent member lacks, while they are smaller than the stored data, less
///   [#SMALL_SNAPSHOT_BYTES]. So a restart under load does not end in a large snapshot.
/// - At most [#MAX_BYTES], so that a slow member cannot fill the leader's disk.
final class LogRetention {

    static final long MAX_ENTRIES = 1_000_000;
    static final long MAX_BYTES = 4L << 30;
    /// A snapshot of this size takes about a second.
    static final long SMALL_SNAPSHOT_BYTES = 64L << 20;

    private final long leastEntries;
    private final int electionTicks;
    private final Set<Long> recovering = new HashSet<>();
    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    /// For each member, the tick of its last response to a heartbeat.
    private final Map<Long, Long> heardAt = new HashMap<>();
    private long ticks;
    private long writtenBytes;

    /// The total number of bytes that were written to the log when `last` was its last entry.
    private record Mark(long last, long writtenBytes) {
    }

    /// @param leastEntries number of entries that are always kept, even if no member is behind
    /// @param electionTicks a member that is silent for longer is not active
    LogRetention(long leastEntries, int electionTicks) {
        this.leastEntries = leastEntries;
        this.electionTicks = electionTicks;
    }

    void tick() {
        ticks++;
        heardAt.values().removeIf(tick -> ticks - tick > electionTicks);
    }

    /// Called when a member has responded to a heartbeat.
    void heard(long member) {
        heardAt.put(member, ticks);
    }

    /// Called when entries have been written to the log.
    void wrote(List<Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            writtenBytes += entries.get(i).sizeBytes();
        }
    }

    /// Returns the index of the newest entry that is no longer needed.
    ///
    /// @param index index of the newest entry that is durable in the storage engine
    /// @param storedBytes size of the data in the engine
    long keepAfter(long index, long storedBytes, Status status) {
        long affordable = affordableAfter(status.indexes().last());
        long needed = index;
        for (Status.Peer peer : status.peers()) {
            needed = Math.min(needed, neededAfter(peer, index, storedBytes));
        }
        return Math.min(index - leastEntries, Math.max(needed, affordable));
    }

    private long neededAfter(Status.Peer peer, long index, long storedBytes) {
        if (peer.flow() == Status.Flow.SNAPSHOT) {
            recovering.add(peer.id());
            return peer.next() - 1;
        }
        boolean far = index - peer.match() > MAX_ENTRIES;
        if (!far) {
            recovering.remove(peer.id());
        }
        if (!active(peer) && (far || !cheaperThanSnapshot(peer.match(), storedBytes))) {
            return index;
        }
        return far && !recovering.contains(peer.id()) ? index - MAX_ENTRIES : peer.match();
    }

    private boolean cheaperThanSnapshot(long match, long storedBytes) {
        long bytesBefore = marks.stream().filter(mark -> mark.last() <= match)
                .mapToLong(Mark::writtenBytes).max().orElse(0);
        return writtenBytes - bytesBefore < storedBytes - SMALL_SNAPSHOT_BYTES;
    }

    /// The Raft core clears its flag at each check of the quorum, also for a healthy member. A cut
    /// before that member's next response would cost it a snapshot.
    private boolean active(Status.Peer peer) {
        return peer.recentActive()
                || heardAt.containsKey(peer.id()) && peer.flow() != Status.Flow.REFUSED;
    }

    private long affordableAfter(long last) {
        marks.add(new Mark(last, writtenBytes));
        long after = 0;
        while (writtenBytes - marks.peek().writtenBytes() > MAX_BYTES) {
            after = marks.poll().last();
        }
        return after;
    }
}
