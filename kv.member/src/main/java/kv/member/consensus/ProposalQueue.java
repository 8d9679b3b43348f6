package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;

/// The proposals of this member and its clients that the Raft core has not taken yet. Confined to
/// kvd-raft, except [#put].
///
/// Entries are synced, sent and applied in the order of the log, so this is the last place where
/// one proposal can overtake another. Small commands and those of the member itself overtake the
/// [large ones][LargeProposalWindow], and all commands overtake a membership change that waits for
/// an earlier one.
final class ProposalQueue {

    private static final int MAX_BATCH_PROPOSALS = 4096;
    private static final long MAX_BATCH_BYTES = 8L << 20;

    private final Mailbox<PendingProposal> arrived;
    private final LargeProposalWindow large;
    private final Deque<PendingProposal> commands = new ArrayDeque<>();
    private final Deque<PendingProposal> confChanges = new ArrayDeque<>();

    ProposalQueue(Wakeup wakeup, LargeProposalWindow large) {
        this.arrived = new Mailbox<>(wakeup);
        this.large = large;
    }

    /// Adds a proposal. Any thread.
    void put(PendingProposal proposal) {
        arrived.put(proposal);
    }

    /// Passes the proposals that are not collected yet, and all later proposals, to `refusal`.
    void close(Consumer<PendingProposal> refusal) {
        arrived.close(refusal);
    }

    /// Distributes the newly arrived proposals to the queues for small commands, large commands and
    /// membership changes, and returns their number. Called in each turn.
    int collectArrived(long nowNs) {
        large.releaseFinished(nowNs);
        return arrived.drain(MAX_BATCH_PROPOSALS, proposal -> {
            if (LargeProposalWindow.isLarge(proposal)) {
                large.add(proposal);
            } else {
                queueFor(proposal).add(proposal);
            }
        });
    }

    private Deque<PendingProposal> queueFor(PendingProposal proposal) {
        return proposal.change() == null ? commands : confChanges;
    }

    /// Removes the commands that may start now, as one batch.
    List<PendingProposal> takeCommands(long nowNs) {
        large.startAllowed(commands, nowNs);
        return take(commands, MAX_BATCH_PROPOSALS);
    }

    /// Removes the oldest change of membership, as a batch of at most one.
    List<PendingProposal> takeConfChange() {
        return take(confChanges, 1);
    }

    private static List<PendingProposal> take(Deque<PendingProposal> lane, int most) {
        List<PendingProposal> batch = new ArrayList<>(Math.min(lane.size(), most));
        long bytes = 0;
        while (!lane.isEmpty() && batch.size() < most && bytes < MAX_BATCH_BYTES) {
            bytes += lane.element().payload().sizeBytes();
            batch.add(lane.remove());
        }
        return batch;
    }

    /// Puts a batch that the Raft core cannot take now back at the head of its queue.
    void putBack(List<PendingProposal> batch) {
        batch.reversed().forEach(proposal -> queueFor(proposal).addFirst(proposal));
    }

    /// Removes the proposals that have timed out, because their memory is no longer counted, and
    /// the large ones that can no longer succeed.
    void shedLoad(long nowNs) {
        commands.removeIf(PendingProposal::answered);
        confChanges.removeIf(PendingProposal::answered);
        large.shedLoad(nowNs);
    }

    /// Whether the Raft loop must be woken as soon as a proposal is applied.
    boolean awaitsApply() {
        return large.hasWaiting() || !confChanges.isEmpty();
    }
}
