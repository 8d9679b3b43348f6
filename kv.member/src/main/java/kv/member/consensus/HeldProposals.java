package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import kv.raft.RaftNode;
import kv.raft.model.Message;
import kv.raft.model.Outcome;
import kv.raft.model.Payload;
import kv.raft.model.Proposal;

/// Keeps the commands that other members forward during a leader transfer. Confined to kvd-raft.
///
/// The Raft core drops proposals during a transfer, and their senders do not learn that. So each
/// command is offered to the core again until the core accepts it, which happens at most once:
///
/// - A [TermProposal] is appended if the transfer is aborted. Otherwise it is dropped with its
///   term, and its sender repeats it.
/// - Commands without a term, as etcd and earlier releases send them, are appended or passed on to
///   the next leader.
final class HeldProposals {

    /// The limit for held commands; further ones are dropped. Applying backpressure to the sender
    /// instead would also hold back its vote.
    static final long MAX_BYTES = 4L << 20;
    /// The memory that a held command takes besides its payload.
    private static final int COMMAND_OVERHEAD_BYTES = 64;
    /// How long commands are held past the transfer's deadline. An election can outlast the
    /// transfer that has caused it, and clients still wait then.
    static final long GRACE_PERIOD_NS = TimeUnit.SECONDS.toNanos(5);

    private final Queue<HeldBatch> held = new ArrayDeque<>();
    private long heldBytes;
    private boolean holding;
    private long holdUntilNs;
    private long selfId;

    /// The commands of one forwarded message.
    ///
    /// @param term the only term in which the commands may be appended; 0 for any
    private record HeldBatch(long term, List<Payload> commands) {
    }

    /// Begins to hold forwarded commands. Called when a leader transfer starts, with its deadline.
    void holdUntil(long deadlineNs, RaftNode node) {
        selfId = node.status().id();
        holding = true;
        holdUntilNs = deadlineNs + GRACE_PERIOD_NS;
    }

    /// Passes a forwarded proposal without a term to the Raft core, or holds it during a transfer.
    void onForwarded(Message.Propose message, RaftNode node) {
        if (!holding || message.to() != selfId
                || message.proposals().stream().anyMatch(one -> one.change() != null)) {
            node.step(message);
        } else {
            hold(new HeldBatch(0, message.proposals().stream().map(Proposal::payload).toList()),
                    node);
        }
    }

    /// Appends, holds or drops the commands that another member has forwarded for one term.
    void onForwarded(TermProposal proposal, RaftNode node) {
        hold(new HeldBatch(proposal.term(), proposal.commands()), node);
    }

    /// Queues commands behind the held ones, and offers the queue to the Raft core at once.
    private void hold(HeldBatch commands, RaftNode node) {
        if (heldBytes < MAX_BYTES) {
            held.add(commands);
            heldBytes += memoryBytes(commands);
            offer(node);
        }
    }

    /// Offers the held commands to the Raft core again, or drops them after the grace period.
    /// Called in each turn.
    void retry(long nowNs, RaftNode node) {
        if (holding && nowNs - holdUntilNs >= 0) {
            holding = false;
            held.clear();
            heldBytes = 0;
        }
        offer(node);
    }

    private void offer(RaftNode node) {
        while (!held.isEmpty() && !offerAndCheckMustWait(held.peek(), node)) {
            heldBytes -= memoryBytes(held.remove());
        }
    }

    /// Offers commands to the Raft core, unless their term is over. Returns true if the core has
    /// dropped them because of a transfer or a missing leader.
    private static boolean offerAndCheckMustWait(HeldBatch one, RaftNode node) {
        return (one.term() == 0 || one.term() == node.leadingTerm())
                && node.propose(one.commands()) instanceof Outcome.Dropped(Outcome.Reason reason)
                && (reason == Outcome.Reason.LEADER_TRANSFER || reason == Outcome.Reason.NO_LEADER);
    }

    private static long memoryBytes(HeldBatch one) {
        return one.commands().stream()
                .mapToLong(command -> COMMAND_OVERHEAD_BYTES + command.sizeBytes()).sum();
    }
}
