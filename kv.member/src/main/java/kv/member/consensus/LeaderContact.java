package kv.member.consensus;

import java.util.Optional;
import kv.raft.model.Message;

/// How recently this member has heard what the cluster has committed: a follower from its leader,
/// a leader from its followers. Written on kvd-raft; any thread may read [#latest()].
public final class LeaderContact {

    private volatile LastHeard latest = new LastHeard(0, 0, 0);
    private volatile RaftView lastContactView = RaftView.UNKNOWN;
    private volatile int silentTicks;
    private final int electionTicks;
    private boolean heardSinceLastTick;
    private long leaderCommitIndex;

    /// What this member knew at the last tick at which it was in contact with the cluster.
    ///
    /// @param atNs the time of the tick
    /// @param commitIndex the newest entry known to be committed, even if the member does not have
    ///     it
    /// @param periodNumber numbers the periods of unbroken contact: it grows with each leader and
    ///     after each silence, and is 0 before the first leader. The first messages of a period may
    ///     be old, because they have waited in buffers
    public record LastHeard(long atNs, long commitIndex, long periodNumber) {
    }

    LeaderContact(int electionTicks) {
        this.electionTicks = electionTicks;
    }

    /// The state at the last tick at which this member led, or had just heard from its leader.
    public LastHeard latest() {
        return latest;
    }

    /// Whether the last contact is more than `timeoutNs` ago. False before the first contact is
    /// recorded, which happens only at the tick after a leader has become known.
    public boolean hasLapsed(long nowNs, long timeoutNs) {
        LastHeard heard = latest;
        return heard.periodNumber() > 0 && nowNs - heard.atNs() > timeoutNs;
    }

    /// The Raft view at the last contact with a leader, if this member was a follower then and no
    /// election timeout has passed since.
    public Optional<RaftView> recentlyFollowed() {
        return Optional.of(lastContactView)
                .filter(view -> view.hasLeader() && !view.leads() && silentTicks < electionTicks);
    }

    /// Counts a tick towards the election timeout. Called before [#tick], for the ticks that count.
    void countTimeoutTick() {
        silentTicks = Math.min(silentTicks + 1, electionTicks);
    }

    void onMessage(Message message) {
        heardSinceLastTick |= message instanceof Message.FromLeader;
        if (message instanceof Message.Append append) {
            leaderCommitIndex = Math.max(leaderCommitIndex, append.commit());
        }
    }

    /// Updates the last contact, if this member leads or has heard its leader since the previous
    /// tick.
    ///
    /// @param silenceNs the time without messages that ends a period of contact
    void tick(long nowNs, long silenceNs, RaftView view, long commit) {
        // Only a sole voter continues to lead without messages.
        if (view.leads() || heardSinceLastTick && view.hasLeader()) {
            boolean unbroken = view.term() == lastContactView.term()
                    && nowNs - latest.atNs() <= silenceNs;
            latest = new LastHeard(nowNs, Math.max(commit, leaderCommitIndex),
                    latest.periodNumber() + (unbroken ? 0 : 1));
            lastContactView = view;
            silentTicks = 0;
        }
        heardSinceLastTick = false;
    }
}
