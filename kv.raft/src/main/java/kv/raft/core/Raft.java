package kv.raft.core;

import java.util.List;
import java.util.function.Consumer;
import kv.raft.confchange.Changer;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.Context;
import kv.raft.model.Entry;
import kv.raft.model.HardState;
import kv.raft.model.InvariantError;
import kv.raft.model.LogStorage;
import kv.raft.model.LogStorage.InitialState;
import kv.raft.model.Message;
import kv.raft.model.Message.Answer;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.AppendResponse;
import kv.raft.model.Message.FromLeader;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.Message.PreVote;
import kv.raft.model.Message.PreVoteResponse;
import kv.raft.model.Message.Propose;
import kv.raft.model.Message.ReadIndex;
import kv.raft.model.Message.TermMessage;
import kv.raft.model.Message.TimeoutNow;
import kv.raft.model.Message.Vote;
import kv.raft.model.Outcome;
import kv.raft.model.Payload;
import kv.raft.model.Proposal;
import kv.raft.model.RaftConfig;
import kv.raft.model.Ready;
import kv.raft.model.Ready.HardStateChange;
import kv.raft.model.Ready.Persist;
import kv.raft.model.SnapshotMeta;
import kv.raft.model.SoftState;
import kv.raft.model.SoftState.RoleKind;
import kv.raft.quorum.JointConfig;
import kv.raft.tracker.Progress;

/// The state of a member: its term, vote, membership and role. Contains the rules for all roles
/// (Raft §5.1) and creates [Ready]. Confined to the raft thread.
///
/// - The term never decreases, and a member votes once in a term.
/// - Each change of role creates a new role object, so no state of the previous role remains.
/// - `membership` changes when a change is applied, not when it is appended as in thesis §4.1. etcd
///   does the same, and both must agree because they can share a cluster.
public final class Raft {

    private final RaftConfig config;
    private final RaftLog log;
    private final PendingOutput output;
    private final PendingWrites writes;
    private final ElectionTimer timer;
    private final Elector elector = new Elector(this);
    private ConfState membership;
    private JointConfig voters;
    private Role role;
    private long term;
    private long vote;
    private long lead;

    /// Restores a member from its storage, as a follower without a leader.
    public Raft(RaftConfig config, LogStorage storage, long applied) {
        this.config = config;
        InitialState initial = storage.initialState();
        HardState hard = initial.hardState();
        this.log = new RaftLog(storage, hard.commit(), applied, config.limits().applyingBytes());
        this.output = new PendingOutput(hard, new SoftState(0, RoleKind.FOLLOWER),
                config.limits().messageBytes());
        this.writes = new PendingWrites(hard);
        this.timer = new ElectionTimer(config.election().timeoutTicks(), config.random());
        this.membership = initial.confState();
        this.voters = JointConfig.of(membership);
        this.term = hard.term();
        this.vote = hard.vote();
        this.role = new Follower(this);
    }

    public long id() {
        return config.id();
    }

    public long term() {
        return term;
    }

    long vote() {
        return vote;
    }

    long lead() {
        return lead;
    }

    RaftConfig config() {
        return config;
    }

    RaftLog log() {
        return log;
    }

    PendingOutput output() {
        return output;
    }

    ElectionTimer timer() {
        return timer;
    }

    Elector elector() {
        return elector;
    }

    JointConfig voters() {
        return voters;
    }

    /// The current membership.
    public ConfState membership() {
        return membership;
    }

    /// Whether the current term and vote are on disk.
    boolean isVoteDurable() {
        return writes.isDurable(term, vote);
    }

    /// Called for each message from the leader of this term.
    void onLeaderMessage(long from) {
        InvariantError.check(lead == 0 || lead == from, "two leaders in one term");
        timer.restart();
        lead = from;
    }

    /// Votes for a candidate of this term, and restarts the election timer so that the candidate
    /// has time to win.
    void giveVote(long candidate) {
        vote = candidate;
        timer.restart();
    }

    /// Adds entries from the leader to the log.
    void merge(List<Entry> entries) {
        long changed = log.merge(entries);
        if (changed > 0) {
            writes.cutFrom(changed);
        }
    }

    /// Replaces the log and the membership by those of a snapshot.
    void restore(SnapshotMeta meta) {
        log.restore(meta);
        membership = meta.confState();
        voters = JointConfig.of(membership);
    }

    /// Sends a message that depends on no durable state except the term: at once if the term is on
    /// disk, else after it is written.
    void sendOnceTermIsDurable(Message message) {
        if (writes.isTermDurable(term)) {
            output.send(message);
        } else {
            output.sendAfterPersist(message);
        }
    }

    /// Becomes a follower, which learns its leader from that leader's next message.
    Role becomeFollower(long newTerm) {
        enterTerm(newTerm);
        lead = 0;
        timer.redraw();
        role = new Follower(this);
        return role;
    }

    /// Starts a pre-vote.
    void becomePreCandidate() {
        lead = 0;
        timer.redraw();
        PreCandidate candidate = new PreCandidate(this, role.candidacy());
        role = candidate;
        candidate.ask();
    }

    /// Campaigns in the next term.
    void becomeCandidate(boolean transfer) {
        enterTerm(term + 1);
        vote = id();
        lead = 0;
        timer.redraw();
        Candidate candidate = new Candidate(this);
        role = candidate;
        candidate.ask(transfer);
    }

    /// Becomes the leader of the current term, after a quorum has voted for this member.
    void becomeLeader() {
        lead = id();
        timer.redraw();
        Leader leader = new Leader(this);
        role = leader;
        leader.begin();
    }

    private void enterTerm(long newTerm) {
        InvariantError.check(Long.compareUnsigned(newTerm, term) >= 0, "the term never decreases");
        if (newTerm != term) {
            term = newTerm;
            vote = 0;
        }
    }

    /// This method and those below are the implementation of `kv.raft.RaftNode`, which documents
    /// them.
    public void campaign() {
        if (role.kind() != RoleKind.LEADER) {
            elector.campaign();
        }
    }

    public void preCampaign() {
        if (role.kind() != RoleKind.LEADER && config.election().preVote()) {
            elector.campaignIfAble();
        }
    }

    public void tick() {
        timer.tick();
        role.tick();
        role.heartbeatTick();
    }

    public void tickWithoutTimeouts() {
        if (!isVoteDurable()) {
            timer.extend();
        }
        role.heartbeatTick();
    }

    public Outcome propose(List<? extends Payload> payloads) {
        return role.proposeCommands(payloads);
    }

    public Outcome propose(Proposal proposal) {
        return role.propose(List.of(proposal), id());
    }

    public boolean readIndex(long context) {
        return role.readIndex(id(), Context.ofLong(context));
    }

    public boolean transferLeadership(long to) {
        return role.transferLeadership(to);
    }

    public void resign() {
        if (role.kind() == RoleKind.LEADER) {
            becomeFollower(term);
        }
    }

    public void leave() {
        elector.leave();
    }

    public boolean isLeaving() {
        return elector.isLeaving();
    }

    public void forgetLeader() {
        if (role.kind() == RoleKind.FOLLOWER) {
            lead = 0;
        }
    }

    public void reportUnreachable(long peer) {
        role.reportUnreachable(peer);
    }

    public void reportSnapshot(long peer, boolean arrived) {
        role.reportSnapshot(peer, arrived);
    }

    public void entriesLoaded() {
        log.loaded();
        role.entriesLoaded();
    }

    public void persisted(long sequence) {
        PendingWrites.Write write = writes.pollUpTo(sequence);
        while (write != null) {
            log.snapshotStable(write.snapshotIndex());
            log.stableTo(write.lastIndex());
            write = writes.pollUpTo(sequence);
        }
        role.persisted();
    }

    public void applied(long index) {
        log.appliedTo(index);
        elector.applied();
        role.applied();
    }

    public boolean awaitsDisk() {
        return role.awaitsDisk();
    }

    /// Without a leader, a campaign may wait.
    public boolean awaitsApply() {
        return lead() == 0 || log.holdsCommitted() || role.awaitsApply();
    }

    /// Ignores changes that are older than an installed snapshot: its membership already contains
    /// them.
    public ConfState applyConfChange(ConfChange change) {
        if (!log.isBehindSnapshot()) {
            membership = Changer.apply(membership, change);
            voters = JointConfig.of(membership);
            role.membershipChanged();
        }
        return membership;
    }

    /// Processes a message. Its term is checked first (Raft §5.1): a higher term makes this member
    /// a follower, and messages with a lower term are ignored.
    public void step(Message message) {
        if (message.to() != id()) {
            return;
        }
        switch (message) {
            case Propose propose -> role.propose(propose.proposals(), propose.from());
            case ReadIndex question -> role.readIndex(question.from(), question.context());
            case PreVote request -> elector.answer(request);
            case TermMessage inTerm -> stepInTerm(inTerm);
        }
    }

    private void stepInTerm(TermMessage message) {
        if (message instanceof Answer && !membership.contains(message.from())) {
            return;
        }
        int age = Long.compareUnsigned(message.term(), term);
        if (age < 0) {
            answerOlderTerm(message);
        } else if (age == 0) {
            route(message);
        } else if (message instanceof PreVoteResponse response && !response.rejected()) {
            role.answer(response);
        } else if (!(message instanceof Vote request && elector.isDisturbedBy(request))) {
            becomeFollower(message.term());
            route(message);
        }
    }

    private void route(TermMessage message) {
        switch (message) {
            case Append append -> role.append(append);
            case Heartbeat heartbeat -> role.heartbeat(heartbeat);
            case InstallSnapshot snapshot -> role.installSnapshot(snapshot);
            case Vote request -> elector.answer(request);
            case TimeoutNow now -> role.timeoutNow();
            case Answer answer -> role.answer(answer);
        }
    }

    /// Tells a leader of an older term about the newer term. Otherwise it would keep sending to
    /// this member forever: this member ignores it, but cannot win an election either, because the
    /// others still follow that leader.
    private void answerOlderTerm(TermMessage message) {
        boolean guarded = config.election().checkQuorum() || config.election().preVote();
        if (guarded && message instanceof FromLeader) {
            sendOnceTermIsDurable(AppendResponse.accept(message.from(), id(), term, 0));
        }
    }

    public boolean hasReady() {
        return !output.isEmpty() || log.hasUnwritten() || log.hasCommitted()
                || output.hasChanged(lead, role.kind())
                || output.change(term, vote, log.commit()) != HardStateChange.NONE;
    }

    public Ready ready() {
        Persist persist = takePersist();
        SoftState soft = output.softState(lead, role.kind());
        return new Ready(soft, persist, output.takeNow(), log.takeCommitted(),
                output.takeReads(), output.takeLosses());
    }

    private Persist takePersist() {
        HardStateChange change = output.change(term, vote, log.commit());
        HardState hard = output.hardState(term, vote, log.commit());
        SnapshotMeta snapshot = log.takeSnapshot();
        List<Entry> entries = log.takeEntries();
        List<Message> messages = output.takeAfterPersist();
        boolean empty = change == HardStateChange.NONE && snapshot.isNone()
                && entries.isEmpty() && messages.isEmpty();
        long last = entries.isEmpty() ? 0 : entries.getLast().index();
        long sequence = empty ? writes.sequence() : writes.add(hard, snapshot.index(), last);
        return new Persist(sequence, change, hard, snapshot, entries, messages);
    }

    public SoftState softState() {
        return new SoftState(lead, role.kind());
    }

    public HardState hardState() {
        return new HardState(term, vote, log.commit());
    }

    public long firstIndex() {
        return log.firstIndex();
    }

    public long lastIndex() {
        return log.lastIndex();
    }

    public long durableIndex() {
        return log.durableIndex();
    }

    public long appliedIndex() {
        return log.applied();
    }

    /// If this member leads, calls `action` with the replication progress of each member; otherwise
    /// does nothing.
    public void forEachProgress(Consumer<Progress> action) {
        role.forEachProgress(action);
    }
}
