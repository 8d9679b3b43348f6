package kv.member.consensus;

import java.util.List;
import java.util.stream.IntStream;
import kv.member.log.Log;
import kv.raft.RaftNode;
import kv.raft.Status;
import kv.raft.model.Message;
import kv.raft.model.NodeIds;

/// Starts an election at once when the leader's process is gone. Confined to kvd-raft.
///
/// The member forgets the leader, and asks for pre-votes in its time slot. The voters' slots follow
/// in the order of their ids, a fifth of a tick apart, so a voter with a short log blocks nobody.
/// Each voter asks again every tick, because the others may notice the loss later. It stops when it
/// has granted a pre-vote, when a new term or a leader is known, or when the usual election timeout
/// takes over.
///
/// A false report of the leader's exit does no harm; see "Elections and transfers" in
/// `docs/internals/consensus.md`.
final class FastFailover {

    private static final Log LOG = Log.of(FastFailover.class);
    private static final long NEVER = Long.MAX_VALUE;
    private static final int SLOTS_PER_TICK = 5;
    /// The first voter waits for one time slot divided by this number before it campaigns, so that
    /// the others notice the leader's exit too.
    private static final int FIRST_DELAY_DIVISOR = 4;

    private final RaftNode node;
    private final RaftLoop.Timing timing;
    private long term;
    private long nextCampaignNs = NEVER;
    private int ticksLeft;

    FastFailover(RaftNode node, RaftLoop.Timing timing) {
        this.node = node;
        this.timing = timing;
    }

    /// Called when the process of another member is gone.
    void onPeerExit(long member, long nowNs) {
        if (!timing.preVote() || member != node.leader()) {
            return;
        }
        LOG.info("the leader has closed its connections and refuses new ones",
                "leader-member-id", Long.toHexString(member));
        node.forgetLeader();
        term = node.term();
        long slotNs = timing.tickNs() / SLOTS_PER_TICK;
        nextCampaignNs =
                nowNs + slotNs / FIRST_DELAY_DIVISOR + campaignRank(node.status(), member) * slotNs;
        // Members of etcd grant pre-votes only after their own timeout.
        ticksLeft = 2 * timing.electionTicks();
    }

    private static long campaignRank(Status status, long gone) {
        NodeIds voters = status.confState().voters();
        return IntStream.range(0, voters.size()).mapToLong(voters::get)
                .filter(id -> id != gone && Long.compareUnsigned(id, status.id()) < 0).count();
    }

    /// Called for each tick that counts towards the election timeout.
    void tick() {
        ticksLeft = Math.max(ticksLeft - 1, 0);
    }

    /// Stops campaigning if one of the messages that this member sends grants a pre-vote.
    void onSend(List<Message> messages) {
        if (nextCampaignNs != NEVER && messages.stream().anyMatch(message ->
                message instanceof Message.PreVoteResponse response && !response.rejected())) {
            nextCampaignNs = NEVER;
        }
    }

    /// Asks for pre-votes if this member's time slot has come.
    ///
    /// @param diskStalled whether the member's disk is stalled, so that it could not store a vote
    ///     now
    void campaignIfDue(long nowNs, boolean diskStalled) {
        if (nextCampaignNs == NEVER || nowNs - nextCampaignNs < 0) {
            return;
        }
        if (node.leader() != 0 || node.term() != term || ticksLeft == 0) {
            nextCampaignNs = NEVER;
            return;
        }
        nextCampaignNs = nowNs + timing.tickNs();
        if (!diskStalled) {
            node.preCampaign();
        }
    }

    /// When [#campaignIfDue] must be called; [Long#MAX_VALUE] for never.
    long nextDeadlineNs() {
        return nextCampaignNs;
    }
}
