package kv.member.consensus;

import kv.member.consensus.command.PendingProposal;

/// The time that a small proposal usually takes until it is applied. Confined to kvd-raft.
final class CommitTime {

    private static final int SMOOTHING = 8;
    /// Number of proposals that are skipped after each timed one, because timing costs a wake-up.
    private static final int UNTIMED = 7;

    private final long maxNs;
    /// The proposal that is being timed; null if there is none.
    private PendingProposal timed;
    private boolean timedAlone;
    private int untimed;
    private long usualNs;

    /// @param maxNs a longer time counts as this one
    CommitTime(long maxNs) {
        this.maxNs = maxNs;
        this.usualNs = maxNs / SMOOTHING;
    }

    /// Offers a proposal that starts now.
    ///
    /// @param alone whether no large proposals are in progress
    void offer(PendingProposal proposal, boolean alone) {
        if (timed == null && --untimed < 0) {
            untimed = UNTIMED;
            timed = proposal;
            timedAlone = alone;
        }
    }

    /// Whether [#check] must be called as soon as a proposal is applied.
    boolean timing() {
        return timed != null;
    }

    void check(long nowNs) {
        if (timed != null && timed.answered()) {
            long tookNs = Math.clamp(nowNs - timed.startNs(), 0, maxNs);
            // A time that includes large proposals must not enlarge their window.
            if (timedAlone || tookNs < usualNs) {
                usualNs += (tookNs - usualNs) / SMOOTHING;
            }
            timed = null;
        }
    }

    long usualNs() {
        return usualNs;
    }
}
