package kv.member.consensus;

import java.util.concurrent.TimeUnit;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.SustainedDuration;

/// Estimates how much time a waiting proposal needs from its start to its result. Times one started
/// proposal after the other, and knows only those since the queue was last empty. Confined to
/// kvd-raft.
final class QueuePace {

    /// The member learns a deadline only when it reads the request, which is late in an overload,
    /// and the response takes time too. So a proposal keeps this part of its wait as a reserve.
    private static final int RESERVE_DIVISOR = 8;
    private static final long MIN_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final SustainedDuration resultTime = new SustainedDuration();
    /// For how long proposals have been waiting since the last pause or failover.
    private long busyNs;
    /// The proposal that is being timed; null if none.
    private PendingProposal timed;
    private long timedStartNs;

    /// Called when a proposal leaves the queue. Of those that start together, the last is timed.
    void onStart(PendingProposal proposal, long nowNs) {
        if (timed == null || timedStartNs == nowNs) {
            timed = proposal;
            timedStartNs = nowNs;
        }
    }

    /// Called in each turn.
    void measure(long nowNs) {
        if (timed == null) {
            return;
        }
        long tookNs = nowNs - timedStartNs;
        if (nowNs - timed.deadlineNs() >= 0) {
            clear(); // otherwise the next proposal would measure the same pause again
        } else if (timed.answered()) {
            resultTime.add(tookNs);
            busyNs += resultTime.ns();
            timed = null;
        }
        if (tookNs > 2 * resultTime.ns() + MIN_PAUSE_NS) {
            busyNs = 0;
        }
    }

    /// Forgets all measurements. Called whenever the queue is empty.
    void clear() {
        resultTime.clear();
        busyNs = 0;
        timed = null;
    }

    /// The time that a proposal needs if it starts now; 0 until two proposals have been timed.
    long expectedNs(PendingProposal proposal, long nowNs) {
        return resultTime.ns() + Math.min(nowNs - proposal.startNs(), busyNs) / RESERVE_DIVISOR;
    }
}
