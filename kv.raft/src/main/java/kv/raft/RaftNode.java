package kv.raft;

import java.util.List;
import kv.raft.core.Raft;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.EntryKind;
import kv.raft.model.LogStorage;
import kv.raft.model.Message;
import kv.raft.model.Outcome;
import kv.raft.model.Payload;
import kv.raft.model.Proposal;
import kv.raft.model.RaftConfig;
import kv.raft.model.Ready;
import kv.raft.model.SoftState;

/// One member of a Raft group, as a deterministic state machine: ticks, messages and proposals go
/// in, and [Ready] lists what the caller must do. It performs no I/O itself.
///
/// Confined to the raft thread: all methods must be called there, and none blocks.
///
/// ## The driver's loop
///
/// ```
///   node = new RaftNode(config, storage, applied)
///   if (a sole voter) node.campaign()
///   forever, on the raft thread:
///     take inputs: tick(), step(m), propose(..), readIndex(..),
///                  persisted(seq), applied(index), entriesLoaded(), ..
///     while (node.hasReady()) {
///       ready = node.ready()
///       send ready.messages()
///       hand ready.persist()   to the log writer   (first in, first out)
///       hand ready.committed() to the applier      (first in, first out)
///       complete the reads in ready.readStates(), log ready.losses()
///     }
/// ```
///
/// There is no "advance" call: several `Ready` may be in progress at once, so that writing, sending
/// and applying overlap. The driver must:
///
/// 1. **Write in order.** The writes of successive `Ready` reach the disk in that order. Within
///    one: snapshot, then entries, then hard state. If [Ready.Persist#mustSync()], they are synced
///    before they are reported; several may share one sync. A change of the commit index alone may
///    wait.
/// 2. **Report what is durable.** After that, and after [LogStorage] shows the entries, call
///    [#persisted(long)] with the sequence of the newest durable write; it covers all before it.
///    Only then send [Ready.Persist#messages()]: they acknowledge data that must be on disk. A
///    write that need not be synced may be reported together with a later one, unless messages wait
///    for it; it may also be reported before it is written, because its messages only acknowledge
///    data of earlier writes. An empty write is not written and not reported.
/// 3. **Send at once** what is in [Ready#messages()]: a leader may send entries before they are on
///    its own disk, because its own copy counts towards commit only after it is reported durable.
///    Messages may be lost, repeated and reordered. Report a message that is known to be lost with
///    [#reportUnreachable(long)], and the outcome of every snapshot with
///    [#reportSnapshot(long, boolean)].
/// 4. **Apply in order.** For a change of membership call [#applyConfChange(ConfChange)] on the
///    raft thread before [#applied(long)] covers it; if the layer above refuses the change, pass a
///    step with node id 0. Until then votes and acknowledgements are counted by the old membership.
///    Entries that a newer snapshot already contains may be skipped; reporting them has no effect.
///    The core itself appends CONF_CHANGE_V2 entries with [Payload#EMPTY]; for them, pass
///    [ConfChange#leaveJoint()].
/// 5. **Report applied entries** with [#applied(long)]; this makes room for more
///    ([RaftConfig.Limits#applyingBytes()]).
/// 6. **Install snapshots** before anything that comes after them: when the write with
///    [Ready.Persist#snapshot()] is durable *and* the state machine holds that state, report
///    [#persisted(long)], then [#applied(long)] with the snapshot's index. The core already uses
///    the membership of the snapshot.
/// 7. **Load on request.** If [LogStorage] answered [LogStorage.NotLoaded], call [#entriesLoaded()]
///    when the entries have been loaded.
/// 8. **Tick** at a steady rate; while a write takes long, with [#tickWithoutTimeouts()]. After a
///    [kv.raft.model.InvariantError] the member must stop.
public final class RaftNode {

    private final Raft raft;

    /// Restores a member from its storage.
    ///
    /// @param applied newest entry that the state machine has applied, at least
    ///     `storage.firstIndex() - 1`; [Ready] returns the committed entries after it again
    public RaftNode(RaftConfig config, LogStorage storage, long applied) {
        this.raft = new Raft(config, storage, applied);
    }

    /// Advances the time by one tick.
    public void tick() {
        raft.tick();
    }

    /// Like [#tick()], but only a leader's heartbeats go on: the tick counts towards no timeout.
    /// For a tick that this member has spent waiting for its own disk. The disks of the others may
    /// be as slow, and then their votes and responses are late too. So a tick during the sync of a
    /// term or vote also extends the timeout of that election.
    public void tickWithoutTimeouts() {
        raft.tickWithoutTimeouts();
    }

    /// Campaigns without waiting for the election timeout. If committed entries are not applied
    /// yet, the campaign begins after they are applied, because they may change the membership; it
    /// is dropped if a leader appears first.
    public void campaign() {
        raft.campaign();
    }

    /// Proposes commands, in order, all or none. The node keeps the payloads, but not the list.
    public Outcome propose(List<? extends Payload> payloads) {
        return raft.propose(payloads);
    }

    /// Proposes a change of membership.
    ///
    /// @param kind CONF_CHANGE or CONF_CHANGE_V2, depending on how the payload is encoded
    public Outcome proposeConfChange(EntryKind kind, Payload payload, ConfChange change) {
        return raft.propose(Proposal.confChange(kind, payload, change));
    }

    /// Processes a message from a peer. Ignores messages for other members, and responses from
    /// nodes that are not members.
    public void step(Message message) {
        raft.step(message);
    }

    /// Requests a read index. The response is a [kv.raft.model.ReadState] with the same context. It
    /// can be lost, with a message or when the leader changes, so repeat the request after a while.
    ///
    /// @return false if no leader is known; then no request was sent
    public boolean readIndex(long context) {
        return raft.readIndex(context);
    }

    /// Transfers leadership to another voter. This takes an election timeout at most; the soft
    /// state shows whether it succeeded.
    ///
    /// @return false if this member does not lead, or the other is not a voter or has lost its log
    public boolean transferLeadership(long id) {
        return raft.transferLeadership(id);
    }

    /// Steps down without a leader transfer, for a leader that can no longer write to its disk.
    public void resign() {
        raft.resign();
    }

    /// Tells the node that this member was removed from the cluster, according to an applied entry
    /// or the stored state. The member must keep running until [#isLeaving()] is false: if it
    /// leads, or if it knows no leader, the other members may not know about the removal and may
    /// need its vote to elect a leader.
    public void leave() {
        raft.leave();
    }

    /// Whether the other members may still need this one, although it was removed. Stays true if
    /// they learned of the removal in another way, because they then no longer respond.
    public boolean isLeaving() {
        return raft.isLeaving();
    }

    /// Makes the node act as if it had no leader, until the leader sends another message. For a
    /// caller that knows that the leader has failed. Keeps the term and the vote, and no longer
    /// ignores candidates to protect that leader.
    public void forgetLeader() {
        raft.forgetLeader();
    }

    /// Asks for pre-votes now, as at the election timeout. For a caller that knows that the leader
    /// has failed; if it errs, the members that still hear the leader ignore the request. Does
    /// nothing without pre-vote, or where a timeout would start no campaign either.
    public void preCampaign() {
        raft.preCampaign();
    }

    /// Id of the leader of the current term; 0 if none is known.
    public long leader() {
        return raft.softState().lead();
    }

    /// The current term.
    public long term() {
        return raft.term();
    }

    /// The current term if this member leads, else 0.
    public long leadingTerm() {
        return raft.softState().role() == SoftState.RoleKind.LEADER ? raft.hardState().term() : 0;
    }

    /// Whether [#ready()] would return anything to do.
    public boolean hasReady() {
        return raft.hasReady();
    }

    /// What the driver must do next. Each item is returned once.
    public Ready ready() {
        return raft.ready();
    }

    /// Reports that the writes of every `Ready` up to this sequence are durable and readable
    /// through [LogStorage].
    public void persisted(long sequence) {
        raft.persisted(sequence);
    }

    /// Reports that every entry up to this index is applied.
    public void applied(long index) {
        raft.applied(index);
    }

    /// Whether this member leads and is the only voter.
    public boolean leadsAlone() {
        ConfState members = raft.membership();
        return leadingTerm() != 0 && members.voters().size() == 1 && members.contains(raft.id())
                && !members.isJoint();
    }

    /// Whether [#persisted] should be called as soon as a write is durable. Otherwise the call
    /// delays nothing if it is made before the node's next input.
    public boolean awaitsDisk() {
        return raft.awaitsDisk();
    }

    /// Whether [#applied] should be called as soon as an entry is applied. Otherwise the call
    /// delays nothing if it is made before the node's next input.
    public boolean awaitsApply() {
        return raft.awaitsApply();
    }

    /// Reports that the entries for which [LogStorage] returned [LogStorage.NotLoaded] are now
    /// loaded.
    public void entriesLoaded() {
        raft.entriesLoaded();
    }

    /// Applies a committed change of membership.
    ///
    /// @return the new membership
    public ConfState applyConfChange(ConfChange change) {
        return raft.applyConfChange(change);
    }

    /// Reports that a message to this member was lost.
    public void reportUnreachable(long id) {
        raft.reportUnreachable(id);
    }

    /// Reports whether the snapshot that was being sent to this member has arrived.
    public void reportSnapshot(long id, boolean arrived) {
        raft.reportSnapshot(id, arrived);
    }

    /// A copy of the state, for operators and metrics. Allocates memory, so do not call it on the
    /// hot path.
    public Status status() {
        return StatusView.of(raft);
    }
}
