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
/// The Raft core drops them until the next leader is known. Their senders cannot repeat them,
/// because they do not learn that, so their clients would wait for a timeout. Here each is offered
/// to the core until it is appended or forwarded, which therefore happens at most once.
final class HeldProposals {

    /// More is dropped. Holding back the sender instead would also hold back its vote.
    static final long MAX_BYTES = 4L << 20;
    /// Memory of a command besides its bytes.
    private static final int COMMAND_BYTES = 64;
    /// An election can outlast the transfer that has caused it, and clients still wait then.
    static final long OVERTIME_NS = TimeUnit.SECONDS.toNanos(5);

    private final Queue<List<Payload>> held = new ArrayDeque<>();
    private long heldBytes;
    private boolean holding;
    private long endNs;
    private long self;

    /// Called when a transfer starts, with its deadline.
    void holdUntil(long deadlineNs, RaftNode node) {
        self = node.status().id();
        holding = true;
        endNs = deadlineNs + OVERTIME_NS;
    }

    /// Passes on or keeps what another member has forwarded.
    void received(Message.Propose message, RaftNode node) {
        if (!holding || message.to() != self
                || message.proposals().stream().anyMatch(one -> one.change() != null)) {
            node.step(message);
        } else if (heldBytes < MAX_BYTES) {
            List<Payload> commands = message.proposals().stream().map(Proposal::payload).toList();
            held.add(commands);
            heldBytes += bytes(commands);
            offer(node);
        }
    }

    /// Offers the commands again, or drops them if it is too late. Called in each turn.
    void retry(long nowNs, RaftNode node) {
        if (holding && nowNs - endNs >= 0) {
            holding = false;
            held.clear();
            heldBytes = 0;
        }
        offer(node);
    }

    private void offer(RaftNode node) {
        while (!held.isEmpty() && !mustWait(node.propose(held.peek()))) {
            heldBytes -= bytes(held.remove());
        }
    }

    private static boolean mustWait(Outcome outcome) {
        return outcome instanceof Outcome.Dropped(Outcome.Reason reason)
                && (reason == Outcome.Reason.LEADER_TRANSFER || reason == Outcome.Reason.NO_LEADER);
    }

    private static long bytes(List<Payload> commands) {
        return commands.stream().mapToLong(command -> COMMAND_BYTES + command.sizeBytes()).sum();
    }
}
