package kv.member.consensus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import kv.member.log.Log;
import kv.member.loop.Outbox;
import kv.raft.RaftNode;
import kv.raft.Status;

/// Starts leader transfers, and keeps what waits for the new leader. Confined to kvd-raft.
final class LeaderTransfers {

    private static final Log LOG = Log.of(LeaderTransfers.class);

    private final List<RaftEvent.MoveLeader> waiting = new ArrayList<>();
    private final HeldProposals forwarded = new HeldProposals();

    /// Starts a leader transfer if this member leads.
    void begin(RaftEvent.MoveLeader move, RaftNode node) {
        if (node.transferLeadership(move.target())) {
            forwarded.holdUntil(move.deadlineNs(), node);
        }
        waiting.add(move);
    }

    /// The proposals of other members, which wait during a transfer.
    HeldProposals forwarded() {
        return forwarded;
    }

    /// Makes a leader step down if its log's disk stalls. Such a leader cannot respond to clients,
    /// but the others would not replace it, because it still sends heartbeats. After one election
    /// timeout it transfers its leadership; if that fails, it steps down after the second. The only
    /// voter continues to lead.
    ///
    /// @param ticks for how long the disk has made no progress
    /// @param limit the election timeout in ticks
    static void stepDownIfDiskStalled(RaftNode node, int ticks, int limit) {
        if (ticks < limit || node.leadingTerm() == 0) {
            return;
        }
        Status status = node.status();
        long target = transferTarget(status);
        if (ticks == limit && target != 0 && node.transferLeadership(target)) {
            LOG.warn("transferring leadership because the log's disk is stalled",
                    "ticks", ticks, "transferee-member-id", Long.toHexString(target));
        } else if ((ticks >= 2 * limit || target == 0) && status.confState().voters().size() > 1) {
            LOG.warn("stepped down because the log's disk is stalled", "ticks", ticks);
            node.resign();
        }
    }

    /// Id of the active follower with the most complete log; 0 if no follower is active.
    private static long transferTarget(Status status) {
        return status.peers().stream()
                .filter(peer -> peer.id() != status.id() && !peer.learner()
                        && peer.recentActive() && peer.flow() == Status.Flow.REPLICATE)
                .max(Comparator.comparingLong(Status.Peer::match))
                .map(Status.Peer::id)
                .orElse(0L);
    }

    /// Completes the requests whose target is the leader now, and fails those that have timed out.
    void complete(long nowNs, RaftView view, Outbox outbox) {
        if (waiting.isEmpty()) {
            return;
        }
        for (Iterator<RaftEvent.MoveLeader> i = waiting.iterator(); i.hasNext();) {
            RaftEvent.MoveLeader move = i.next();
            boolean moved = view.leader() == move.target();
            if (moved || move.deadlineNs() - nowNs <= 0) {
                i.remove();
                outbox.add(move.loop(), () -> move.outcome().accept(moved));
            }
        }
    }

    /// Fails all requests, because the member is stopping.
    void failAll(Outbox outbox) {
        waiting.forEach(move -> outbox.add(move.loop(), () -> move.outcome().accept(false)));
        waiting.clear();
    }
}
