package kv.member.consensus;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.raft.Status;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.Message;
import kv.raft.model.SnapshotMeta;

/// Events that other loops send to kvd-raft, in order.
public sealed interface RaftEvent {

    /// Every write up to this sequence number is durable.
    record Persisted(long sequence) implements RaftEvent {
    }

    /// The commit index in the log on disk has reached `index`.
    record CommitDurable(long index) implements RaftEvent {
    }

    /// Every entry up to this index is applied.
    record Applied(long index) implements RaftEvent {
    }

    /// A committed change of membership was applied. Sent before the [Applied] event that covers
    /// its entry.
    record ConfChanged(ConfChange change) implements RaftEvent {
    }

    /// The voters and learners in the member list after a [ConfChanged] event. They must be those
    /// of the Raft core, because the next start takes them from the list.
    record Listed(ConfState members) implements RaftEvent {
    }

    /// This member was removed from the cluster.
    ///
    /// @param known called on kvd-raft when the others know about the removal and no longer need
    ///     this member's vote
    record Removed(Runnable known) implements RaftEvent {
    }

    /// Every entry up to this position is durable in the storage engine, so the log may be
    /// truncated before it.
    ///
    /// @param at the position, with the membership at that entry
    /// @param storedBytes size of the data in the engine
    /// @param freeBytes free space on the log's disk
    record Synced(SnapshotMeta at, long storedBytes, long freeBytes) implements RaftEvent {
    }

    /// The state machine has installed this snapshot.
    record Installed(SnapshotMeta snapshot) implements RaftEvent {
    }

    /// Entries that were read from the log segments, in order, beginning with the first requested
    /// one. The list is empty if they no longer exist.
    record Loaded(List<Entry> entries) implements RaftEvent {
    }

    /// A message from a peer.
    ///
    /// @param taken called when the node has processed it
    record Received(Message message, Runnable taken) implements RaftEvent {
    }

    /// Commands that a follower has forwarded for one term.
    ///
    /// @param taken called when they have been processed
    record Forwarded(TermProposal proposal, Runnable taken) implements RaftEvent {
    }

    /// The connections to and from the member `peer` have closed, and it refuses new ones.
    record Gone(long peer) implements RaftEvent {
    }

    /// A message to the member `peer` was lost.
    record Unreachable(long peer) implements RaftEvent {
    }

    /// Sending a snapshot to the member `peer` has succeeded or failed.
    record SnapshotSent(long peer, boolean arrived) implements RaftEvent {
    }

    /// Advances the election timer of a starting member, which has already connected to its peers,
    /// by several ticks. Has no effect if a leader is known by then.
    record AdvanceTicks(int ticks) implements RaftEvent {
    }

    /// A request for a leader transfer.
    ///
    /// @param target the new leader
    /// @param deadlineNs the time at which the request times out, from the member's clock
    /// @param loop the executor on which `outcome` is called
    /// @param outcome receives true if the target has become the leader
    record MoveLeader(long target, long deadlineNs, Executor loop, Consumer<Boolean> outcome)
            implements RaftEvent {
    }

    /// A request for the status of the Raft node.
    ///
    /// @param answer receives the status, on kvd-raft
    record Inspect(Consumer<Status> answer) implements RaftEvent {
    }
}
