package kv.member.consensus.command;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/// Decides which writes are refused in an overload, and counts them by their [Reason]. A refused
/// write has not reached Raft, and its client gets `too many requests`. Any thread.
public final class WriteAdmission {

    /// etcd's limit of entries that are committed and not yet applied.
    static final long MAX_BACKLOG = 5_000;
    private static final int RESERVED_SHARE = 8;
    /// Equal timeouts reach a member a little shortened.
    private static final double SIMILAR_TIMEOUT = 0.9;

    private final long limitBytes;
    private final AtomicLong inFlight = new AtomicLong();
    private final AtomicLongArray refusalCounts = new AtomicLongArray(Reason.values().length);
    /// The longest wait for kvd-apply since it had no backlog. A lost update only delays the rise.
    private volatile long peakApplyWaitNs;

    /// Why a write is refused. In lower case, the names are the labels of a metric.
    public enum Reason {
        /// Too many entries are committed and not yet applied.
        APPLY_BACKLOG,
        /// Applying these entries would outlast the write's deadline.
        APPLY_DEADLINE,
        /// The proposals in flight fill their memory. Large requests have already waited for memory
        /// in their protocol, so this takes thousands of small ones, or clients that have left.
        MEMORY,
        /// A large write has too little time left after its wait for earlier ones.
        QUEUE_DEADLINE
    }

    /// @param limitBytes the memory for proposals in flight
    public WriteAdmission(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// Checks a write when it arrives.
    ///
    /// @param backlog the number of entries that are committed and not yet applied
    /// @param applyWaitNs how long these entries will take
    Optional<Reason> checkArrival(
            WritePriority priority, long backlog, long applyWaitNs, long timeLeftNs) {
        long peakNs = applyWaitNs == 0 ? 0 : Math.max(peakApplyWaitNs, applyWaitNs);
        if (peakNs != peakApplyWaitNs) {
            peakApplyWaitNs = peakNs;
        }
        if (backlog > MAX_BACKLOG && priority.compareTo(WritePriority.RELIEF) < 0) {
            return refuse(Reason.APPLY_BACKLOG);
        }
        // Without a margin, half of the writes of an overload would just miss their deadlines. It
        // applies only once the backlog has been too long for this write.
        long neededNs = Math.min(peakNs, applyWaitNs + applyWaitNs / 2);
        return priority == WritePriority.NORMAL && neededNs > Math.max(0, timeLeftNs)
                ? refuse(Reason.APPLY_DEADLINE) : Optional.empty();
    }

    /// Checks a large write while it waits. It is refused if it cannot finish in time. If even the
    /// newest write clearly cannot, those that have used half of their spare time give way too:
    /// they are the most likely to end too late.
    ///
    /// @param resultNs how long a write takes from its start to its result
    /// @param drainNs how long all started and waiting writes take
    /// @param newest the write that has arrived last
    public Optional<Reason> checkWaiting(PendingProposal write, long resultNs, long drainNs,
            PendingProposal newest, long nowNs) {
        long leftNs = write.timeLeftNs(nowNs);
        long waitedNs = nowNs - write.startNs();
        long timeoutNs = write.timeoutNs();
        // The started writes are half done on average. A shorter timeout proves no overload.
        boolean needsMargin = newest.timeoutNs() >= SIMILAR_TIMEOUT * timeoutNs
                && drainNs - resultNs / 2 > Math.max(timeoutNs, newest.timeLeftNs(nowNs));
        return write.priority() == WritePriority.NORMAL
                && leftNs - resultNs < (needsMargin ? waitedNs : 0)
                ? refuse(Reason.QUEUE_DEADLINE) : Optional.empty();
    }

    /// Reserves memory until [#release]. The last eighth is for the writes that reduce the load. If
    /// nothing else is in flight, any size fits, because a large write could else never succeed.
    public Optional<Reason> reserve(WritePriority priority, long bytes) {
        long limit = limitBytes - switch (priority) {
            case NORMAL, LOGIN -> limitBytes / RESERVED_SHARE;
            case RELIEF -> limitBytes / RESERVED_SHARE / 2;
            case MEMBER -> 0;
        };
        for (long before = inFlight.get(); before == 0 || before + bytes <= limit;
                before = inFlight.get()) {
            if (inFlight.compareAndSet(before, before + bytes)) {
                return Optional.empty();
            }
        }
        return refuse(Reason.MEMORY);
    }

    /// Releases reserved memory.
    public void release(long bytes) {
        inFlight.addAndGet(-bytes);
    }

    private Optional<Reason> refuse(Reason reason) {
        refusalCounts.incrementAndGet(reason.ordinal());
        return Optional.of(reason);
    }

    /// The number of writes that were refused for a reason.
    public long refusalCount(Reason reason) {
        return refusalCounts.get(reason.ordinal());
    }

    /// The memory for proposals in flight.
    public long limitBytes() {
        return limitBytes;
    }

    /// The bytes of all proposals in flight.
    public long usedBytes() {
        return inFlight.get();
    }
}
