package kv.member.consensus;

import kv.raft.model.HardState;
import kv.raft.model.SoftState;

/// The state of consensus for other threads. Written on kvd-raft; any thread may read it.
public final class ConsensusState {

    private static final long NOT_ALONE = Long.MIN_VALUE;

    private final LeaderContact contact;
    private volatile RaftView view = RaftView.UNKNOWN;
    private volatile long commitIndex;
    private volatile long leaderChanges;
    private volatile long electedNs;
    private volatile long proposalsFailed;
    private volatile long proposalsRepeated;
    private volatile long readsAskedAgain;
    private volatile long readsFailed;
    private volatile long heartbeatsLate;
    private volatile long aloneUntilNs = NOT_ALONE;
    private boolean elected;

    ConsensusState(int electionTicks) {
        contact = new LeaderContact(electionTicks);
    }

    /// Term, leader and role.
    public RaftView view() {
        return view;
    }

    /// Index of the newest entry known to be committed.
    public long commitIndex() {
        return commitIndex;
    }

    /// Whether the member leads as the only voter, and has committed an entry of its term. Then the
    /// [#commitIndex()] after this call is a read index. The time plays no part in that: it only
    /// makes reads fail once the raft loop hangs.
    public boolean alone(long nowNs) {
        return nowNs < aloneUntilNs;
    }

    /// The same as [#alone(long)], however long the raft loop hangs.
    public boolean alone() {
        return aloneUntilNs != NOT_ALONE;
    }

    void aloneUntil(long endNs) {
        aloneUntilNs = endNs;
    }

    void notAlone() {
        aloneUntilNs = NOT_ALONE;
    }

    /// How recently the member has heard what is committed.
    public LeaderContact contact() {
        return contact;
    }

    /// How often the leader has changed.
    public long leaderChanges() {
        return leaderChanges;
    }

    /// The time at which the current leader became known, from the member's clock; 0 if there was
    /// no leader yet.
    public long electedNs() {
        return electedNs;
    }

    /// How many proposals have failed or timed out.
    public long proposalsFailed() {
        return proposalsFailed;
    }

    /// How many proposals were lost with a leader, and proposed again.
    public long proposalsRepeated() {
        return proposalsRepeated;
    }

    /// How often a read-index request was repeated because its response was late.
    public long readsAskedAgain() {
        return readsAskedAgain;
    }

    /// How many linearizable reads have timed out.
    public long readsFailed() {
        return readsFailed;
    }

    /// How many heartbeats this member has sent too late as the leader.
    public long heartbeatsLate() {
        return heartbeatsLate;
    }

    void heartbeatLate() {
        heartbeatsLate = heartbeatsLate + 1;
    }

    void proposalFailed() {
        proposalsFailed = proposalsFailed + 1;
    }

    void proposalsRepeated(int count) {
        proposalsRepeated = proposalsRepeated + count;
    }

    void readAskedAgain() {
        readsAskedAgain = readsAskedAgain + 1;
    }

    void readFailed() {
        readsFailed = readsFailed + 1;
    }

    void observe(SoftState soft, HardState hard) {
        RaftView seen = view;
        RaftView next = new RaftView(hard.term(), soft.lead(), soft.role());
        if (!next.equals(seen)) {
            if (soft.lead() != 0 && soft.lead() != seen.leader()) {
                leaderChanges = leaderChanges + 1;
                elected = true;
            }
            notAlone();
            view = next;
        }
        // After the view, so that no thread takes the commits of a successor for this leader's.
        commitIndex = hard.commit();
    }

    /// Returns whether there is a new leader since the last call. If so, `nowNs` becomes the time
    /// of its election.
    boolean takeNewLeader(long nowNs) {
        if (!elected) {
            return false;
        }
        elected = false;
        electedNs = nowNs;
        return true;
    }
}
