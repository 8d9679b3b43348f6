package kv.member.consensus;

import java.util.Optional;
import kv.raft.model.Message;

/// How recently this member has heard what the cluster has committed: a follower from its leader,
/// a leader from its followers. Written on kvd-raft; any thread may read [#latest()].
public final class LeaderContact {

    private volatile Heard latest = new Heard(0, 0, 0);
    private volatile RaftView followed = RaftView.UNKNOWN;
    private volatile int silentTicks;
    private final int electionTicks;
    private boolean heard;
    private long leaderCommit;

    /// What the member knew at a tick.
    ///
    /// @param atNs the time of the tick
    /// @param commit the newest entry known to be committed, even if the member does not have it
    /// @param period changes with each leader and after each silence; 0 before the first leader.
    ///     The first messages of a period may be old, because they have waited in buffers
    public record Heard(long atNs, long commit, long period) {
    }

    LeaderContact(int electionTicks) {
        this.electionTicks = electionTicks;
    }

    /// The last tick with a leader and with messages before it.
    public Heard latest() {
        return latest;
    }

    /// The view at that tick, if this member was a follower and no election timeout has passed.
    public Optional<RaftView> recentlyFollowed() {
        return Optional.of(followed)
                .filter(view -> view.hasLeader() && !view.leads() && silentTicks < electionTicks);
    }

    /// Called before [#tick] if the tick counts towards the election timeout.
    void countTimeoutTick() {
        silentTicks = Math.min(silentTicks + 1, electionTicks);
    }

    void onMessage(Message message) {
        heard |= message instanceof Message.FromLeader;
        if (message instanceof Message.Append append) {
            leaderCommit = Math.max(leaderCommit, append.commit());
        }
    }

    /// @param silenceNs the time without messages that ends a period
    void tick(long nowNs, long silenceNs, RaftView view, long commit) {
        // Only a sole voter continues to lead without messages.
        if (view.leads() || heard && view.hasLeader()) {
            boolean unbroken = view.term() == followed.term()
                    && nowNs - latest.atNs() <= silenceNs;
            latest = new Heard(nowNs, Math.max(commit, leaderCommit),
                    latest.period() + (unbroken ? 0 : 1));
            followed = view;
            silentTicks = 0;
        }
        heard = false;
    }
}
