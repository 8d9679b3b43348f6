package kv.raft.core;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kv.raft.model.Context;
import kv.raft.model.Message.Answer;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.Outcome;
import kv.raft.model.Outcome.Dropped;
import kv.raft.model.Payload;
import kv.raft.model.Proposal;
import kv.raft.model.SoftState.RoleKind;
import kv.raft.tracker.Progress;

/// The behaviour of a member in one of its four roles. [Raft#step] checks the term first, so a role
/// receives only messages of the current term.
sealed interface Role permits Follower, Campaigner, Leader {

    RoleKind kind();

    /// Called for each tick, after the election timer has counted it.
    void tick();

    /// Called for each tick, also for one that the election timer does not count.
    default void heartbeatTick() {
    }

    /// The campaign of this term, if votes for it may still arrive.
    default Optional<Candidate> candidacy() {
        return Optional.empty();
    }

    /// Handles entries from the leader of this term.
    void append(Append message);

    /// Handles a heartbeat of the leader of this term.
    void heartbeat(Heartbeat message);

    /// Handles a snapshot from the leader of this term.
    void installSnapshot(InstallSnapshot message);

    /// Handles a response to a message that this role may have sent.
    default void answer(Answer message) {
    }

    /// Handles the leader's request to campaign now, because it transfers its leadership to this
    /// member.
    default void timeoutNow() {
    }

    /// Processes proposals of this member (`from` is its id) or forwarded by another one.
    default Outcome propose(List<Proposal> proposals, long from) {
        return new Dropped(Outcome.Reason.NO_LEADER);
    }

    /// Processes commands that were proposed on this member.
    default Outcome proposeCommands(List<? extends Payload> payloads) {
        return new Dropped(Outcome.Reason.NO_LEADER);
    }

    /// Processes a read-index request of this member or a forwarded one. Returns whether a response
    /// can be expected.
    default boolean readIndex(long from, Context context) {
        return false;
    }

    /// Called when more writes of this member have become durable.
    default void persisted() {
    }

    /// Called when this member has applied more entries.
    default void applied() {
    }

    /// Whether [#persisted] could have an effect now.
    default boolean awaitsDisk() {
        return true;
    }

    /// Whether something of this role waits for [#applied].
    default boolean awaitsApply() {
        return false;
    }

    /// Called when the membership has changed.
    default void membershipChanged() {
    }

    /// Called when the storage has loaded the entries that were requested from it.
    default void entriesLoaded() {
    }

    /// Transfers leadership to the member `to`. Returns whether the transfer has started.
    default boolean transferLeadership(long to) {
        return false;
    }

    /// Called when a message to the member `peer` was lost.
    default void reportUnreachable(long peer) {
    }

    /// Called when sending a snapshot to the member `peer` has succeeded or failed.
    default void reportSnapshot(long peer, boolean arrived) {
    }

    /// Calls `action` with the replication progress of each member. Only a leader knows it; other
    /// roles do nothing.
    default void forEachProgress(Consumer<Progress> action) {
    }
}
