package kv.member.consensus;

import java.util.ArrayDeque;
import kv.raft.RaftNode;
import kv.raft.model.Outcome;

/// Changes of membership that cannot be processed yet. Confined to kvd-raft.
///
/// - Proposals wait while no leader is known, or while an earlier change is not applied. They are
///   proposed one at a time, in order. Those that have timed out in the meantime are skipped.
/// - After this member was removed, its shutdown waits until the other members know about the
///   removal.
final class ConfChangeQueue {

    private final ArrayDeque<RaftEvent.ProposeConfChange> waiting = new ArrayDeque<>();
    private Runnable removalKnown;

    void add(RaftEvent.ProposeConfChange change) {
        waiting.add(change);
    }

    /// Called when this member was removed.
    ///
    /// @param known called when the other members know about the removal
    void removed(Runnable known) {
        removalKnown = known;
    }

    /// Proposes the next waiting change if that is possible now. If the other members know about
    /// this member's removal, calls the callback. Called in each turn of the raft loop.
    void offer(RaftNode node) {
        if (removalKnown != null && !node.isLeaving()) {
            removalKnown.run();
            removalKnown = null;
        }
        while (!waiting.isEmpty()) {
            RaftEvent.ProposeConfChange next = waiting.peek();
            if (!next.proposal().answered() && node.proposeConfChange(next.kind(),
                    next.proposal().payload(), next.change()) instanceof Outcome.Dropped) {
                return;
            }
            next.proposal().handOver(node.term());
            waiting.poll();
        }
    }
}
