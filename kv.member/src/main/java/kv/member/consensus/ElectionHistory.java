package kv.member.consensus;

import java.util.ArrayList;
import java.util.List;
import kv.api.events.EventCause;
import kv.raft.model.Message;

/// Records each new leader, with the cause of the election as far as this member knows it. Written
/// on kvd-raft; any thread may read [#latest()].
public final class ElectionHistory {

    /// The number of elections that are kept: more than can happen between two polls of the reader.
    private static final int MAX_KEPT_ELECTIONS = 8;

    private volatile List<Election> latest = List.of();
    private RaftView lastLeaderView = RaftView.UNKNOWN;
    private long transferTerm;
    private long slowDiskTransferTerm;
    private boolean leaderExited;
    private long leaderExitNs;

    /// One election of a leader, as this member has seen it.
    ///
    /// @param previousLeader the id of the previous leader; 0 if this member has known none since
    ///     its start
    /// @param leaderlessNs the time since the previous leader was last heard, to within a tick
    public record Election(long atNs, long term, long leader, long previousLeader, EventCause cause,
            long leaderlessNs) {
    }

    ElectionHistory() {
    }

    /// The newest elections, the oldest first.
    public List<Election> latest() {
        return latest;
    }

    void onMessage(Message message) {
        if (message instanceof Message.Vote vote && vote.transfer()) {
            transferTerm = vote.term();
        } else if (message instanceof Message.TimeoutNow order) {
            transferTerm = order.term() + 1;
        }
    }

    void onSlowDiskTransfer() {
        slowDiskTransferTerm = lastLeaderView.term() + 1;
    }

    void onPeerExit(long member, RaftView view, long nowNs) {
        if (member == view.leader() && !leaderExited) {
            leaderExited = true;
            leaderExitNs = nowNs;
        }
    }

    /// Records an election if the view shows the leader of a new term.
    ///
    /// @param heardNs when a leader was last heard; 0 if no tick has recorded that yet
    void onLeaderKnown(RaftView view, long heardNs, long nowNs) {
        if (!view.hasLeader()) {
            return;
        }
        if (view.term() != lastLeaderView.term()) {
            List<Election> all = new ArrayList<>(latest);
            if (all.size() == MAX_KEPT_ELECTIONS) {
                all.removeFirst();
            }
            all.add(new Election(
                    nowNs, view.term(), view.leader(), lastLeaderView.leader(), cause(view),
                    lastLeaderView.hasLeader() ? nowNs - leaderLostNs(heardNs) : 0));
            latest = List.copyOf(all);
        }
        lastLeaderView = view;
        leaderExited = false;
    }

    private long leaderLostNs(long heardNs) {
        if (leaderExited) {
            return leaderExitNs;
        }
        return heardNs == 0 ? latest.getLast().atNs() : heardNs;
    }

    /// Determines the cause of an election. It is unknown to a member that has skipped a term, and
    /// so may have missed a leader. Only the winner can blame a silent leader: another member may
    /// merely have been cut off.
    private EventCause cause(RaftView view) {
        if (!lastLeaderView.hasLeader()
                || view.term() != lastLeaderView.term() + 1 && !view.leads()) {
            return EventCause.UNKNOWN;
        }
        if (view.term() == transferTerm) {
            return view.term() == slowDiskTransferTerm ? EventCause.DISK : EventCause.TRANSFER;
        }
        if (leaderExited) {
            return EventCause.GONE;
        }
        return view.leads() && !lastLeaderView.leads() ? EventCause.SILENT : EventCause.UNKNOWN;
    }
}
