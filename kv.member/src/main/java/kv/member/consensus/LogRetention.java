package kv.member.consensus;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kv.raft.Status;
import kv.raft.model.Entry;

/// Decides how much of its log a member keeps for others, before the entry up to which its storage
/// engine is durable. Confined to kvd-raft.
///
/// - Every member keeps a number of entries, because it may become the leader.
/// - A leader also keeps what another member lacks, or what follows the snapshot that it sends to
///   one, while that is smaller than the stored data and one segment. Beyond that, a snapshot is
///   cheaper. That holds also for a member that responds, as one with a hanging disk does.
/// - For a member that neither advances nor responds, that limit is two segments lower. So a small
///   store keeps nothing for it, as in etcd: a snapshot of such a store takes about a second.
/// - All this takes at most [#MAX_BYTES], or half of the stored data if that is more: the snapshot
///   of a large store takes long, and is useless without the entries that are written meanwhile.
/// - It also takes at most half of the disk space that would otherwise be free. So the log shrinks
///   when the member needs the space itself.
public final class LogRetention {

    static final long MAX_BYTES = 4L << 30;
    /// The most that the log's files add to the size of an entry: the frame of its record, and a
    /// record with the commit index. For tiny entries, that doubles the size.
    static final int FRAMING_BYTES = 64;
    /// The space that the member's own log and engine may take before the next decision.
    private static final int RESERVED_SEGMENTS = 4;
    /// Even a full disk keeps this part of a segment, or each small lag would cost a snapshot.
    private static final int PARTS_OF_MINIMUM = 4;
    private static final int MARKS_PER_SEGMENT = 64;

    private final Sizes sizes;
    /// For some indexes, the number of bytes that were written to the log up to that entry.
    private final TreeMap<Long, Long> marks = new TreeMap<>();
    /// Where the log of each member ended at the previous decision.
    private Map<Long, Long> ends = Map.of();
    private long writtenBytes;
    private long markedBytes;

    /// @param catchUpEntries number of entries that are kept even if no member is behind
    /// @param segmentBytes size of a segment of the log
    /// @param startBytes size of the log at the member's start
    public record Sizes(long catchUpEntries, long segmentBytes, long startBytes) {
    }

    /// @param lastIndex the last entry of the log at the member's start
    LogRetention(Sizes sizes, long lastIndex) {
        this.sizes = sizes;
        marks.put(0L, 0L);
        writtenBytes = sizes.startBytes();
        mark(lastIndex);
    }

    /// Called when entries have been written to the log.
    void wrote(List<Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            writtenBytes += entries.get(i).sizeBytes() + FRAMING_BYTES;
            if (writtenBytes - markedBytes >= sizes.segmentBytes() / MARKS_PER_SEGMENT) {
                mark(entries.get(i).index());
            }
        }
    }

    private void mark(long index) {
        marks.tailMap(index).clear(); // a new leader has replaced those entries
        marks.put(index, writtenBytes);
        markedBytes = writtenBytes;
    }

    /// Returns the index of the newest entry that is no longer needed.
    long keepAfter(RaftEvent.Synced sync, Status status) {
        long index = sync.at().index();
        long base = status.indexes().first() - 1;
        long cheapFrom = bytesUpTo(index - sizes.catchUpEntries()) - sync.storedBytes();
        long needed = index;
        for (Status.Peer peer : status.peers()) {
            long end = probableEnd(peer);
            boolean inReach = end >= base && peer.flow() != Status.Flow.REFUSED
                    || peer.flow() == Status.Flow.SNAPSHOT;
            long allowance = isAway(peer) ? -sizes.segmentBytes() : sizes.segmentBytes();
            if (inReach && bytesUpTo(end) + allowance >= cheapFrom) {
                needed = Math.min(needed, end);
            }
        }
        ends = status.peers().stream()
                .collect(Collectors.toMap(Status.Peer::id, LogRetention::probableEnd));
        long keepAfter = Math.max(needed - sizes.catchUpEntries(),
                affordableAfter(index, base, sync));
        forgetBefore(keepAfter);
        return keepAfter;
    }

    /// Silence alone says little, because each check of the quorum clears that flag.
    private boolean isAway(Status.Peer peer) {
        return !peer.recentActive() && peer.flow() != Status.Flow.SNAPSHOT
                && ends.getOrDefault(peer.id(), -1L) == probableEnd(peer);
    }

    /// A new leader has no acknowledgement from a member that is down, such as its predecessor.
    private static long probableEnd(Status.Peer peer) {
        return peer.flow() == Status.Flow.REPLICATE ? peer.match() : peer.next() - 1;
    }

    private long affordableAfter(long index, long base, RaftEvent.Synced sync) {
        long maxBytes = Math.max(MAX_BYTES, sync.storedBytes() / 2);
        long keptBytes = bytesUpTo(index) - bytesUpTo(base);
        long spareBytes = Math.min(sync.freeBytes(), Long.MAX_VALUE - keptBytes) + keptBytes
                - RESERVED_SEGMENTS * sizes.segmentBytes();
        long from = bytesUpTo(index)
                - Math.clamp(spareBytes / 2, sizes.segmentBytes() / PARTS_OF_MINIMUM, maxBytes);
        return marks.entrySet().stream().filter(mark -> mark.getValue() >= from)
                .findFirst().map(Map.Entry::getKey).filter(first -> first <= index).orElse(0L);
    }

    private long bytesUpTo(long index) {
        return marks.floorEntry(Math.max(index, marks.firstKey())).getValue();
    }

    private void forgetBefore(long index) {
        marks.headMap(marks.floorKey(Math.max(index, marks.firstKey()))).clear();
    }
}
