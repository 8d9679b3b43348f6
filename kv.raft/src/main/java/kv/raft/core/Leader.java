package kv.raft.core;

import java.util.List;
import java.util.function.Consumer;
import kv.raft.confchange.Changer;
import kv.raft.core.ReadIndexQueue.PendingRead;
import kv.raft.core.ReadIndexQueue.ReadRequest;
import kv.raft.model.ConfState;
import kv.raft.model.Context;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.InvariantError;
import kv.raft.model.Message;
import kv.raft.model.Message.Answer;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.AppendResponse;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.HeartbeatResponse;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.Message.ReadIndexResponse;
import kv.raft.model.Message.TimeoutNow;
import kv.raft.model.Outcome;
import kv.raft.model.Outcome.Accepted;
import kv.raft.model.Outcome.Dropped;
import kv.raft.model.Outcome.Reason;
import kv.raft.model.Payload;
import kv.raft.model.Proposal;
import kv.raft.model.ReadState;
import kv.raft.model.SoftState.RoleKind;
import kv.raft.tracker.Progress;
import kv.raft.tracker.ProgressTracker;

/// A leader appends proposals to its log, replicates them, and commits the entries that a quorum
/// holds (Raft §5.3, §5.4.2). Confined to the raft thread.
///
/// - It never changes or removes an entry of its log (Leader Append-Only, Raft Figure 3).
/// - Its own copy of an entry counts towards the quorum only when it is durable, as for any member.
/// - At most one change of membership lies between `applied` and the end of its log:
///   `lastConfIndex` is at or after the newest such change.
/// - Once it is no longer a voter it takes no proposals, and `stepDownIndex` is its last entry.
final class Leader implements Role {

    private final Raft raft;
    private final RaftLog log;
    private final Replicator replicator;
    private final ProgressTracker tracker;
    private final ReadIndexQueue reads = new ReadIndexQueue();
    private final Uncommitted uncommitted;
    private Progress own;
    private long lastConfIndex;
    private long transferee;
    private long stepDownIndex;
    private int heartbeatElapsedTicks;

    Leader(Raft raft) {
        this.raft = raft;
        this.log = raft.log();
        this.replicator = new Replicator(raft);
        this.tracker = replicator.tracker();
        this.uncommitted = new Uncommitted(raft.config().limits().uncommittedBytes());
    }

    /// Begins the term with an entry, usually an empty one: only an entry of its own term lets a
    /// leader commit the earlier ones (Raft §8).
    void begin() {
        tracker.follow(raft.membership(), log.lastIndex() + 1);
        tracker.forEach(progress -> progress.recentActive(progress.id() == raft.id()));
        findOwnProgress();
        lastConfIndex = log.lastIndex();
        if (tracker.isVoter(raft.id())) {
            append(EntryKind.NORMAL, log.firstPayload());
        } else {
            beginStepDown();
        }
        noteDurable();
        replicator.broadcast();
    }

    /// A removed member can lead for a short time. Then the entries in its own log do not count
    /// towards any quorum.
    private void findOwnProgress() {
        InvariantError.check(tracker.isVoter(raft.id()) || raft.elector().isLeaving(),
                "a leader is a voter, or was removed");
        own = tracker.progress(raft.id()).orElseGet(() -> tracker.untracked(raft.id()));
        own.becomeReplicate();
    }

    @Override
    public RoleKind kind() {
        return RoleKind.LEADER;
    }

    @Override
    public void tick() {
        if (raft.timer().hasPassedBase()) {
            raft.timer().restart();
            if (raft.config().election().checkQuorum() && !tracker.checkQuorum(raft.id())) {
                raft.becomeFollower(raft.term());
                return;
            }
            abandonTransfer();
        }
    }

    @Override
    public void heartbeatTick() {
        heartbeatElapsedTicks++;
        if (heartbeatElapsedTicks >= raft.config().election().heartbeatTicks()) {
            heartbeatElapsedTicks = 0;
            sendHeartbeats();
        }
    }

    @Override
    public void append(Append message) {
        throw secondLeader(message);
    }

    @Override
    public void heartbeat(Heartbeat message) {
        throw secondLeader(message);
    }

    @Override
    public void installSnapshot(InstallSnapshot message) {
        throw secondLeader(message);
    }

    private InvariantError secondLeader(Message message) {
        return new InvariantError("two leaders in term " + raft.term() + ": " + message.from());
    }

    // The next methods handle proposals.

    @Override
    public Outcome proposeCommands(List<? extends Payload> payloads) {
        long bytes = 0;
        for (int i = 0; i < payloads.size(); i++) {
            bytes += payloads.get(i).sizeBytes();
        }
        Reason refusal = refusal(bytes);
        if (refusal != null) {
            return new Dropped(refusal);
        }
        long first = log.lastIndex() + 1;
        for (int i = 0; i < payloads.size(); i++) {
            append(EntryKind.NORMAL, payloads.get(i));
        }
        return accepted(first, bytes);
    }

    @Override
    public Outcome propose(List<Proposal> proposals, long from) {
        long bytes = 0;
        int changes = 0;
        for (Proposal proposal : proposals) {
            bytes += proposal.payload().sizeBytes();
            changes += proposal.kind().changesMembership() ? 1 : 0;
        }
        Reason refusal = refusal(bytes);
        if (refusal != null) {
            return new Dropped(refusal);
        }
        if (changes > 1 || changes == 1 && !mayChangeMembership(proposals)) {
            return new Dropped(Reason.CONF_CHANGE_PENDING);
        }
        long first = log.lastIndex() + 1;
        for (Proposal proposal : proposals) {
            append(proposal.kind(), proposal.payload());
        }
        return accepted(first, bytes);
    }

    private Reason refusal(long bytes) {
        if (transferee != 0) {
            return Reason.LEADER_TRANSFER;
        }
        if (stepDownIndex != 0) {
            return Reason.NO_LEADER;
        }
        return uncommitted.hasRoomFor(bytes) ? null : Reason.UNCOMMITTED_LIMIT;
    }

    /// Allows one change of membership at a time, and only a valid one: a joint membership must be
    /// left before the next change, and the last voter cannot be removed.
    private boolean mayChangeMembership(List<Proposal> proposals) {
        return lastConfIndex <= log.applied() && proposals.stream()
                .map(Proposal::change)
                .allMatch(change -> change == null || Changer.fits(raft.membership(), change));
    }

    private void append(EntryKind kind, Payload payload) {
        long index = log.lastIndex() + 1;
        log.append(new Entry(raft.term(), index, kind, payload));
        if (kind.changesMembership()) {
            lastConfIndex = index;
        }
    }

    private Outcome accepted(long first, long bytes) {
        long last = log.lastIndex();
        uncommitted.add(last, bytes);
        replicator.broadcast();
        return new Accepted(raft.term(), first, last);
    }

    // The next methods handle responses of other members.

    @Override
    public void answer(Answer message) {
        Progress progress = tracker.progress(message.from()).orElse(null);
        if (progress == null) {
            return;
        }
        if (message instanceof AppendResponse response) {
            progress.recentActive(true);
            takeAppendResponse(progress, response);
        } else if (message instanceof HeartbeatResponse response) {
            progress.recentActive(true);
            takeHeartbeatResponse(progress, response);
        }
    }

    private void takeAppendResponse(Progress progress, AppendResponse response) {
        if (response.rejected()) {
            replicator.refused(progress, response);
        } else if (replicator.accepted(progress, response.index())) {
            maybeCommit();
            replicator.sendNews(progress);
            maybeSendTimeoutNow(progress);
            maybeStepDown();
        }
    }

    private void takeHeartbeatResponse(Progress progress, HeartbeatResponse response) {
        if (progress.isRefused()) {
            replicator.askForEnd(progress);
            return;
        }
        progress.resume();
        if (progress.match() < log.lastIndex() || progress.isProbing()) {
            replicator.probe(progress);
        }
        if (response.context().isLong()) {
            progress.ackRead(Math.min(response.context().toLong(), reads.sequence()));
            answerConfirmedReads();
        }
    }

    @Override
    public void persisted() {
        noteDurable();
    }

    /// Until another member has acknowledged more, the own copy commits nothing.
    @Override
    public boolean awaitsDisk() {
        ConfState membership = raft.membership();
        return membership.voters().size() < 2 || membership.isJoint()
                || tracker.highestMatch() > own.match();
    }

    private void noteDurable() {
        if (own.acknowledge(log.durableIndex())) {
            maybeCommit();
        }
    }

    private void maybeCommit() {
        if (replicator.maybeCommit()) {
            uncommitted.committedTo(log.commit());
            replicator.broadcast();
            askPostponedReads();
        }
    }

    @Override
    public void entriesLoaded() {
        replicator.broadcast();
    }

    @Override
    public void reportUnreachable(long peer) {
        tracker.progress(peer).filter(Progress::isReplicating).ifPresent(Progress::suspectLoss);
    }

    @Override
    public void reportSnapshot(long peer, boolean arrived) {
        Progress progress = tracker.progress(peer).orElse(null);
        if (progress == null || !progress.isReceivingSnapshot()) {
            return;
        }
        if (arrived) {
            progress.becomeProbe();
        } else {
            progress.abandonSnapshot();
        }
        // Sends nothing more for now: the response to this message, or to the next heartbeat, shows
        // where the member's log ends.
        progress.pause();
    }

    // The next methods handle requests for a read index.

    @Override
    public boolean readIndex(long from, Context context) {
        ReadRequest request = new ReadRequest(from, context);
        if (hasCommittedInTerm()) {
            ask(request);
        } else {
            reads.postpone(request);
        }
        return true;
    }

    private boolean hasCommittedInTerm() {
        return log.term(log.commit()) == raft.term();
    }

    private void askPostponedReads() {
        if (reads.hasPostponed()) {
            reads.takePostponed().forEach(this::ask);
        }
    }

    private void ask(ReadRequest request) {
        reads.add(request, log.commit());
        own.ackRead(reads.sequence());
        sendHeartbeats();
        answerConfirmedReads();
    }

    private void answerConfirmedReads() {
        long confirmed = tracker.confirmedRead();
        PendingRead pending = reads.pollConfirmed(confirmed);
        while (pending != null) {
            answer(pending);
            pending = reads.pollConfirmed(confirmed);
        }
    }

    private void answer(PendingRead pending) {
        ReadRequest request = pending.request();
        if (request.from() == raft.id()) {
            raft.output().answer(new ReadState(pending.commit(), request.context().toLong()));
        } else {
            raft.output().send(new ReadIndexResponse(request.from(), raft.id(), raft.term(),
                    pending.commit(), request.context()));
        }
    }

    private void sendHeartbeats() {
        Context context = reads.heartbeatContext();
        tracker.forEach(progress -> replicator.sendHeartbeat(progress, context));
    }

    // The next methods transfer the leadership to another member (thesis §3.10).

    @Override
    public boolean transferLeadership(long to) {
        if (to == raft.id() || !tracker.isVoter(to) || isRefused(to)) {
            return false;
        }
        if (to != transferee) {
            transferee = to;
            raft.timer().restart();
            tracker.progress(to).ifPresent(this::beginTransfer);
        }
        return true;
    }

    private boolean isRefused(long id) {
        return tracker.progress(id).filter(Progress::isRefused).isPresent();
    }

    private void beginTransfer(Progress progress) {
        if (progress.match() == log.lastIndex()) {
            maybeSendTimeoutNow(progress);
        } else {
            replicator.probe(progress);
        }
    }

    private void maybeSendTimeoutNow(Progress progress) {
        if (progress.id() == transferee && progress.match() == log.lastIndex()) {
            raft.output().send(new TimeoutNow(transferee, raft.id(), raft.term()));
        }
    }

    private void abandonTransfer() {
        transferee = 0;
        maybeLeaveJoint();
    }

    // The next methods handle changes of membership.

    @Override
    public void applied() {
        maybeLeaveJoint();
    }

    @Override
    public boolean awaitsApply() {
        return lastConfIndex > log.applied();
    }

    /// Leaves a joint membership that ends automatically, after the change that entered it is
    /// applied on this member.
    private void maybeLeaveJoint() {
        ConfState membership = raft.membership();
        if (membership.isJoint() && membership.autoLeave()
                && transferee == 0 && lastConfIndex <= log.applied()) {
            append(EntryKind.CONF_CHANGE_V2, Payload.EMPTY);
            replicator.broadcast();
        }
    }

    @Override
    public void membershipChanged() {
        tracker.follow(raft.membership(), log.lastIndex() + 1);
        if (!tracker.isVoter(transferee)) {
            transferee = 0;
        }
        if (!tracker.isVoter(raft.id())) {
            beginStepDown();
        }
        // The quorum may now be smaller, so more entries may be committed and more reads confirmed.
        maybeCommit();
        answerConfirmedReads();
        replicator.broadcast();
    }

    /// A leader that is no longer a voter steps down (thesis §4.2.2), but only when a quorum of
    /// the others knows that the removal is committed. Until then they may need its vote; see
    /// "Members" in `docs/internals/consensus.md`.
    ///
    /// So append an empty entry. Its append message carries the commit index of the removal. When a
    /// quorum of the others holds the entry, they know that the removal is committed.
    private void beginStepDown() {
        append(EntryKind.NORMAL, Payload.EMPTY);
        stepDownIndex = log.lastIndex();
        raft.elector().leave();
    }

    private void maybeStepDown() {
        if (stepDownIndex != 0 && log.commit() >= stepDownIndex) {
            raft.becomeFollower(raft.term());
            raft.elector().removalKnown();
        }
    }

    @Override
    public void forEachProgress(Consumer<Progress> action) {
        tracker.forEach(action);
    }
}
