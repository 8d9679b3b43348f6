package kv.member.consensus;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import kv.member.loop.Outbox;

/// The requests for a leader transfer that wait for their outcome. Confined to kvd-raft.
final class LeaderTransfers {

    private final List<RaftEvent.MoveLeader> waiting = new ArrayList<>();

    /// Adds a request, whether or not this member could start its transfer.
    void add(RaftEvent.MoveLeader move) {
        waiting.add(move);
    }

    /// Completes the requests whose target is the leader now, and fails those that have timed out.
    void complete(long nowNs, RaftView view, Outbox outbox) {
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
