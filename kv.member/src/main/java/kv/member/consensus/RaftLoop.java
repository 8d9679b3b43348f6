package kv.member.consensus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.member.loop.Mailbox;
import kv.member.loop.Outbox;
import kv.member.loop.Wakeup;
import kv.raft.RaftNode;
import kv.raft.Status;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.InvariantError;
import kv.raft.model.Message;
import kv.raft.model.ReadState;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;

/// Owns the Raft node: passes ticks, proposals and events to it, and its output to the other loops.
/// Confined to `kvd-raft`; other threads read [#state()].
///
/// Each turn first processes all waiting input and then the output of the node. So the proposals of
/// a turn share one write and one sync, and its reads share one read-index request.
public final class RaftLoop implements Loop {

    private static final Log LOG = Log.of(RaftLoop.class);
    private static final int MAX_READS = 4096;

    private final RaftNode node;
    private final LogTail log;
    private final Timing timing;
    private final RaftOutputs outputs;
    private final ProposalFlow proposals;
    private final Mailbox<ReadRequest> reads;
    private final RaftInbox events;
    private final ReadIndexBatches readIndex;
    private final Outbox outbox = new Outbox();
    private final LogWrites writes;
    private final CommittedEntries committed;
    private long nextTickNs;
    private final ConsensusState state;
    private final LeaderTransfers moves = new LeaderTransfers();
    private final HeldProposals heldProposals = new HeldProposals();
    private final SlowLeaderDisk slowDisk;
    private final ElectionHistory elections = new ElectionHistory();
    private final FastFailover succession;
    private final LogRetention catchUp;
    /// Run when the other members know that this one was removed; null unless it was.
    private Runnable removalKnown;
    private volatile Runnable newLeaderListener = () -> { };

    /// Time limits, how elections begin, and how much of the log to keep.
    ///
    /// @param tickNs length of a raft tick
    /// @param electionTicks the election timeout in ticks
    /// @param preVote whether the node asks for pre-votes before it campaigns
    /// @param readRetryNs time after which a read-index request without a response is repeated
    /// @param campaignAtStart whether to campaign at once, because no other member can lead
    /// @param retention decides how much of the log is kept for other members
    /// @param firstReadContext number of the first read-index request. Neither another member nor
    ///     an earlier run of this one uses the numbers from here on
    public record Timing(
            long tickNs, int electionTicks, boolean preVote, long readRetryNs,
            boolean campaignAtStart, LogRetention.Sizes retention, long firstReadContext) {
    }

    /// @param node a new Raft node
    /// @param log the log that the node reads; this loop appends the entries that have become
    ///     durable
    /// @param registry contains the proposals that wait for their result
    /// @param wakeup wakes this loop's thread
    public RaftLoop(
            RaftNode node,
            LogTail log,
            Timing timing,
            RaftOutputs outputs,
            ProposalRegistry registry,
            Wakeup wakeup) {
        this.node = node;
        this.log = log;
        this.timing = timing;
        this.outputs = outputs;
        this.state = new ConsensusState(timing.electionTicks());
        this.writes = new LogWrites(outputs::write);
        this.committed = new CommittedEntries(
                outputs, log.initialState().hardState().commit());
        this.catchUp = new LogRetention(timing.retention(), log.lastIndex());
        this.slowDisk = new SlowLeaderDisk(timing);
        this.succession = new FastFailover(node, timing);
        this.proposals = new ProposalFlow(node, outputs, state, outbox, registry, wakeup);
        this.reads = new Mailbox<>(wakeup);
        this.events = new RaftInbox(wakeup);
        this.readIndex = new ReadIndexBatches(
                timing.readRetryNs(), timing.firstReadContext());
    }

    /// Proposes a command or a change of membership. The proposal must be in the registry. Any
    /// thread.
    public void propose(PendingProposal proposal) {
        proposals.put(proposal);
    }

    /// Starts a linearizable read. Any thread.
    public void read(ReadRequest read) {
        reads.put(read);
    }

    /// Sends an event to this loop. Any thread.
    public void tell(RaftEvent event) {
        events.put(event);
    }

    /// The term, the leader, and this member's role. Any thread.
    public RaftView view() {
        return state.view();
    }

    /// Sets the one listener that runs on kvd-raft when the [#view()] has a new leader. Any thread.
    public void setNewLeaderListener(Runnable listener) {
        newLeaderListener = listener;
    }

    /// Sets which members, by id, a leader with a stalled disk prefers: the highest. Any thread.
    public void setSuccessorRank(LongUnaryOperator rank) {
        slowDisk.setRank(rank);
    }

    /// Index of the newest entry known to be committed. Any thread.
    public long commitIndex() {
        return state.commitIndex();
    }

    /// More information about leaders, and counters. Any thread.
    public ConsensusState state() {
        return state;
    }

    /// The latest elections and their causes. Any thread.
    public ElectionHistory elections() {
        return elections;
    }

    /// Whether the member campaigns at once, because no other member can lead.
    public boolean campaignsAtStart() {
        return timing.campaignAtStart();
    }

    @Override
    public void onStart() {
        if (timing.campaignAtStart()) {
            node.campaign();
        }
    }

    @Override
    public int doWork(long nowNs) {
        int work = events.drain(event -> process(event, nowNs));
        work += tickIfDue(nowNs);
        if (removalKnown != null && !node.isLeaving()) {
            removalKnown.run();
            removalKnown = null;
        }
        heldProposals.retry(nowNs, node);
        work += proposals.offerAll(nowNs);
        work += reads.drain(MAX_READS, readIndex::join);
        if (readIndex.ask(nowNs, state.commitIndex(), node::readIndex)) {
            state.readAskedAgain();
        }
        work += drainReady(nowNs);
        succession.campaignIfDue(nowNs, writes.stalled());
        work += drainReady(nowNs);
        writes.acknowledge();
        log.committed(state.commitIndex());
        readBack();
        if (state.takeNewLeader(nowNs)) {
            elections.onLeaderKnown(state.view(), state.contact().latest().atNs(), nowNs);
            readIndex.askAgain(nowNs);
            newLeaderListener.run();
        }
        moves.complete(nowNs, state.view(), outbox);
        outbox.flush();
        return events.setWakeConditions(node.awaitsDisk(), awaitsApply()) ? work + 1 : work;
    }

    private boolean awaitsApply() {
        return node.awaitsApply() || proposals.awaitsApply();
    }

    @Override
    public long nextDeadlineNs() {
        return Math.min(Math.min(nextTickNs, readIndex.nextRequestNs()),
                Math.min(proposals.nextDeadlineNs(), succession.nextDeadlineNs()));
    }

    @Override
    public void onClose() {
        state.notAlone();
        writes.handOnHeldCommit();
        refuseRequests();
    }

    /// Refuses the waiting requests and all later ones. Any thread, once the loop has ended.
    public void refuseRequests() {
        proposals.close();
        moves.failAll(outbox);
        readIndex.drain(ReadRequest::refuseAsStopped);
        reads.close(ReadRequest::refuseAsStopped);
        outbox.flush();
    }

    private int tickIfDue(long nowNs) {
        if (nextTickNs == 0) {
            nextTickNs = nowNs + timing.tickNs();
            return 0;
        }
        if (nowNs - nextTickNs < 0) {
            return 0;
        }
        if (nowNs - nextTickNs > timing.tickNs()) {
            lateHeartbeat(nowNs - nextTickNs - timing.tickNs());
        }
        tickNode();
        state.contact().tick(nowNs, timing.electionTicks() * timing.tickNs(), state.view(),
                state.commitIndex());
        if (node.leadsAlone() && proposals.hasAppliedCurrentTerm()) {
            state.aloneUntil(nowNs + timing.electionTicks() * timing.tickNs());
        }
        nextTickNs = Math.max(nextTickNs + timing.tickNs(), nowNs);
        writes.handOnHeldCommit();
        proposals.tick(nowNs);
        readIndex.expire(nowNs, read -> {
            state.readFailed();
            refuse(read, ErrorCode.TIMEOUT);
        });
        return 1;
    }

    /// The member's own sync does not count against its timeouts. A leader that leaves while its
    /// disk lags is the exception, since it must notice a transfer that fails.
    private void tickNode() {
        writes.tick();
        if (writes.stalled() && !writes.hangs(timing.electionTicks())
                && !slowDisk.isTransferring()) {
            node.tickWithoutTimeouts();
        } else {
            node.tick();
            state.contact().countTimeoutTick();
            succession.tick();
        }
        slowDisk.tick(node, log.lastIndex());
        if (slowDisk.isTransferring()) {
            elections.onSlowDiskTransfer();
        }
    }

    /// Called when a tick is more than two intervals after the previous one. Only a leader has
    /// peers, whose heartbeats are then late.
    private void lateHeartbeat(long exceededNs) {
        Status status = node.status();
        for (Status.Peer peer : status.peers()) {
            if (peer.id() != status.id()) {
                state.heartbeatLate();
                LOG.warn("leader failed to send out heartbeat on time; took too long, leader is"
                        + " overloaded likely from slow disk", "to", Long.toHexString(peer.id()),
                        "heartbeat-interval", Duration.ofNanos(timing.tickNs()),
                        "expected-duration", Duration.ofNanos(2 * timing.tickNs()),
                        "exceeded-duration", Duration.ofNanos(exceededNs));
            }
        }
    }

    private void process(RaftEvent event, long nowNs) {
        switch (event) {
            case RaftEvent.Persisted(long sequence) -> persisted(sequence);
            case RaftEvent.CommitDurable(long index) -> committed.durable(index);
            case RaftEvent.Applied(long index) -> {
                node.applied(index);
                log.applied(index);
                proposals.onApplied(log.term(index));
            }
            case RaftEvent.ConfChanged changed -> {
                state.notAlone();
                node.applyConfChange(changed.change());
            }
            case RaftEvent.Listed(ConfState members) -> requireSame(members);
            case RaftEvent.Removed(Runnable known) -> {
                node.leave();
                removalKnown = known;
            }
            case RaftEvent.Synced sync -> cutLog(sync);
            case RaftEvent.Received(Message.Append append, Runnable taken) -> {
                state.contact().onMessage(append);
                node.step(append);
                writes.received(taken);
            }
            case RaftEvent.Received(Message.Propose propose, Runnable taken) -> {
                heldProposals.onForwarded(propose, node);
                taken.run();
            }
            case RaftEvent.Received(Message message, Runnable taken) ->
                    received(message, taken, nowNs);
            case RaftEvent.Forwarded(TermProposal proposal, Runnable taken) -> {
                heldProposals.onForwarded(proposal, node);
                taken.run();
            }
            case RaftEvent.Gone(long peer) -> {
                elections.onPeerExit(peer, state.view(), nowNs);
                succession.onPeerExit(peer, nowNs);
            }
            case RaftEvent.Installed(SnapshotMeta snapshot) -> installed(snapshot);
            case RaftEvent.Unreachable(long peer) -> {
                node.reportUnreachable(peer);
                proposals.onUnreachable(peer);
            }
            case RaftEvent.SnapshotSent(long peer, boolean arrived) ->
                    node.reportSnapshot(peer, arrived);
            case RaftEvent.AdvanceTicks(int ticks) -> advance(ticks);
            case RaftEvent.MoveLeader move -> beginTransfer(move);
            case RaftEvent.Loaded(List<Entry> entries) -> {
                log.loaded(entries);
                node.entriesLoaded();
            }
            case RaftEvent.Inspect(Consumer<Status> answer) -> answer.accept(node.status());
        }
    }

    private void received(Message message, Runnable taken, long nowNs) {
        state.contact().onMessage(message);
        elections.onMessage(message);
        node.step(message);
        taken.run();
        if (message instanceof Message.InstallSnapshot snapshot) {
            discardIfRejected(snapshot.snapshot(), nowNs);
        }
    }

    private void beginTransfer(RaftEvent.MoveLeader move) {
        if (node.transferLeadership(move.target())) {
            heldProposals.holdUntil(move.deadlineNs(), node);
        }
        moves.add(move);
    }

    private void readBack() {
        LogTail.Missing missing = log.takeMissing();
        if (missing != null) {
            outputs.load(missing);
        }
    }

    private void advance(int ticks) {
        for (int i = 0; i < ticks && !state.view().hasLeader(); i++) {
            node.tick();
        }
    }

    /// Called when writes are durable. Their entries must be readable before the node is told, and
    /// a snapshot must be installed before the writes after it are finished.
    private void persisted(long sequence) {
        writes.durable(sequence);
        finishWrites();
    }

    private void finishWrites() {
        Ready.Persist next = writes.peekDurable();
        while (next != null) {
            if (next.snapshot().isNone()) {
                written(writes.finish());
            } else {
                writes.install();
                outputs.install(next.snapshot());
            }
            next = writes.peekDurable();
        }
    }

    private void written(Ready.Persist written) {
        log.append(written.entries());
        catchUp.wrote(written.entries());
        node.persisted(written.sequence());
        send(written.messages());
    }

    /// The core uses the configuration of a snapshot before that is installed.
    private void requireSame(ConfState listed) {
        ConfState counted = node.status().confState();
        InvariantError.check(writes.holdsSnapshot() || counted.equals(listed),
                "the member list " + listed + " differs from Raft's configuration " + counted);
    }

    private void installed(SnapshotMeta snapshot) {
        proposals.onSnapshotInstalled();
        log.beginAnew(snapshot);
        outputs.mark(snapshot, snapshot.index());
        written(writes.finish());
        node.applied(snapshot.index());
        finishWrites();
    }

    /// Discards a received snapshot if the node does not accept it. The node decides that in the
    /// turn in which it gets the snapshot's message.
    private void discardIfRejected(SnapshotMeta snapshot, long nowNs) {
        drainReady(nowNs);
        if (!writes.holds(snapshot)) {
            outputs.ignore(snapshot);
        }
    }

    private void cutLog(RaftEvent.Synced sync) {
        SnapshotMeta at = sync.at();
        Status status = node.status();
        // A large entry reaches the engine before it is reported as applied. The next sync cuts.
        if (at.index() < log.firstIndex() || at.index() > status.indexes().applied()) {
            return;
        }
        long keepAfter = catchUp.keepAfter(sync, status);
        outputs.mark(at, keepAfter);
        log.compact(new SnapshotMeta(keepAfter, log.term(keepAfter), at.confState()));
    }

    /// Processes the output of the node until it has none left.
    private int drainReady(long nowNs) {
        int spoken = 0;
        while (node.hasReady()) {
            handleReady(node.ready(), nowNs);
            spoken++;
        }
        return spoken;
    }

    private void handleReady(Ready ready, long nowNs) {
        Ready.Persist write = ready.persist();
        RaftView before = state.view();
        state.observe(ready.softState(), write.hardState());
        if (before.leader() != state.view().leader()) {
            LOG.info("raft.node: " + Long.toHexString(node.status().id()) + " "
                    + state.view().since(before));
        }
        send(ready.messages());
        writes.add(write);
        finishWrites();
        committed.add(ready.committed(), write.hardState());
        for (ReadState read : ready.readStates()) {
            ReadBatch batch = readIndex.answered(read, nowNs);
            if (batch != null) {
                serve(batch);
            }
        }
        ready.losses().forEach(outputs::refused);
    }

    /// Reads go through kvd-apply only if they may have to wait for it.
    private void serve(ReadBatch confirmed) {
        boolean applied = confirmed.index() <= log.appliedIndex();
        List<ReadRequest> behind = new ArrayList<>();
        for (ReadRequest read : confirmed.readers()) {
            if (applied || !read.needsView()) {
                outbox.add(read.loop(), read);
            } else {
                behind.add(read);
            }
        }
        if (!behind.isEmpty()) {
            outputs.confirmed(new ReadBatch(confirmed.index(), behind));
        }
    }

    private void send(List<Message> messages) {
        if (!messages.isEmpty()) {
            succession.onSend(messages);
            outputs.send(messages);
        }
    }

    private void refuse(ReadRequest read, ErrorCode reason) {
        KvException refusal = new KvException(reason);
        outbox.add(read.loop(), () -> read.refuse(refusal));
    }
}
