package kv.member.consensus;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import kv.member.loop.Outbox;
import kv.raft.RaftNode;

/// Starts leader transfers, and keeps what waits for the new leader. Confined to kvd-raft.
final class LeaderTransfers {

    private final List<RaftEvent.MoveLeader> waiting = new ArrayList<>();
    private final HeldProposals forwarded = new HeldProposals();
    private final SlowLeaderDisk disk;

    LeaderTransfers(RaftLoop.Timing timing) {
        disk = new SlowLeaderDisk(timing);
    }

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

    /// The transfer that a stalled disk causes.
    SlowLeaderDisk disk() {
        return disk;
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
