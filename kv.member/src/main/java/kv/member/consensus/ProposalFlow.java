package kv.member.consensus;

import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.WindowSize;
import kv.member.loop.Outbox;
import kv.member.loop.Wakeup;
import kv.raft.RaftNode;
import kv.raft.model.EntryKind;
import kv.raft.model.Outcome;
import kv.raft.model.Payload;
import kv.transport.peer.TermProposalResult;

/// Moves the proposals of this member and its clients from the [ProposalQueue] to the leader, and
/// back into the queue if they are lost in a leader change. Confined to kvd-raft, except [#put].
final class ProposalFlow implements LargeProposalWindow.LoadShedding {

    private final RaftNode node;
    private final RaftOutputs outputs;
    private final ConsensusState state;
    private final Outbox outbox;
    private final ProposalRegistry registry;
    private final LargeProposalWindow large;
    private final WindowSize windowSize;
    private final ProposalQueue queue;
    private final WaitingProposals waiting;
    private final long selfId;

    /// @param outbox gets the proposals that fail
    ProposalFlow(RaftNode node, RaftOutputs outputs, ConsensusState state, Outbox outbox,
            ProposalRegistry registry, Wakeup wakeup) {
        this.node = node;
        this.outputs = outputs;
        this.state = state;
        this.outbox = outbox;
        this.registry = registry;
        this.windowSize = new WindowSize(registry.admission().limitBytes());
        this.large = new LargeProposalWindow(outputs::engineBehind, this, windowSize);
        this.queue = new ProposalQueue(wakeup, large);
        this.waiting = new WaitingProposals(registry, outputs::timeout, this::onProposalFailed);
        this.selfId = node.status().id();
    }

    /// Adds a proposal. Any thread.
    void put(PendingProposal proposal) {
        queue.put(proposal);
    }

    /// Submits the queued proposals that may start now. Called in each turn; returns the amount of
    /// work.
    int offerAll(long nowNs) {
        int work = queue.collectArrived(nowNs);
        if (node.leader() != 0 && !isCutOffFromLeader()) {
            work += offer(queue.takeConfChange(), nowNs);
            work += offer(queue.takeCommands(nowNs), nowNs);
        }
        return work;
    }

    private boolean isCutOffFromLeader() {
        long leader = node.leader();
        return leader != 0 && leader != selfId && !outputs.reaches(leader);
    }

    /// Submits a batch to the leader; all proposals take this path. A batch that cannot be
    /// submitted now is put back, and is checked and offered again in the next turn.
    ///
    /// @return the number of proposals that no longer wait
    private int offer(List<PendingProposal> batch, long nowNs) {
        int taken = batch.size();
        batch.removeIf(
                proposal -> waiting.failIfGivenUp(proposal, nowNs) || refuseIfDeposed(proposal));
        if (batch.isEmpty() || submit(batch)) {
            return taken;
        }
        queue.putBack(batch);
        return taken - batch.size();
    }

    @Override
    public boolean isInFlight(PendingProposal proposal) {
        return registry.contains(proposal.id());
    }

    @Override
    public boolean drops(PendingProposal proposal, long resultNs, long drainNs,
            PendingProposal newest, long nowNs) {
        if (!waiting.failIfGivenUp(proposal, nowNs) && registry.admission()
                .checkWaiting(proposal, resultNs, drainNs, newest, nowNs).isPresent()) {
            refuse(proposal, ErrorCode.TOO_MANY_REQUESTS);
        }
        return proposal.answered();
    }

    /// Forwards a batch to the leader, or proposes it to the Raft core. Returns false if the batch
    /// must wait.
    private boolean submit(List<PendingProposal> batch) {
        PendingProposal first = batch.getFirst();
        boolean commands = first.change() == null;
        List<Payload> payloads = batch.stream().<Payload>map(PendingProposal::payload).toList();
        long term = node.term();
        long leader = node.leader();
        if (commands && leader != selfId) {
            TermProposalResult result =
                    outputs.forward(new TermProposal(leader, selfId, term, payloads));
            if (result == TermProposalResult.TAKEN) {
                batch.forEach(proposal -> proposal.handOver(term, true));
                return true;
            }
            if (result == TermProposalResult.STREAM_CLOSED) {
                return false;
            }
        }
        Outcome outcome = commands ? node.propose(payloads)
                : node.proposeConfChange(EntryKind.CONF_CHANGE, first.payload(), first.change());
        if (outcome instanceof Outcome.Dropped) {
            return false;
        }
        // A membership change is never repeated: its quorum check would be stale.
        batch.forEach(proposal -> proposal.handOver(term, commands && leader == selfId));
        return true;
    }

    /// Refuses a proposal that is valid only in a term in which this member no longer leads.
    private boolean refuseIfDeposed(PendingProposal proposal) {
        if (proposal.leaderTerm() == 0 || proposal.leaderTerm() == node.leadingTerm()) {
            return false;
        }
        refuse(proposal, ErrorCode.LEADER_CHANGED);
        return true;
    }

    /// Requeues the proposals that were lost in earlier terms. Called when an entry of `term` has
    /// been applied.
    void onApplied(long term) {
        List<PendingProposal> lost = waiting.applied(term);
        state.proposalsRepeated(lost.size());
        queue.putBack(lost);
    }

    /// Called when messages to a member were lost.
    void onUnreachable(long peer) {
        if (peer == node.leader()) {
            large.releaseLost();
        }
    }

    /// Called when a snapshot has been installed.
    void onSnapshotInstalled() {
        waiting.skipped();
    }

    /// Fails the proposals that have timed out or are probably lost. Called for each tick.
    void tick(long nowNs) {
        waiting.tick(nowNs);
        if (isCutOffFromLeader()) {
            waiting.failCleanUps();
        }
        queue.shedLoad(nowNs);
        windowSize.setDelay(outputs.delayNs(node.leader()));
    }

    /// Whether an entry of the current term has been applied.
    boolean hasAppliedCurrentTerm() {
        return !waiting.awaitsApply(node.term());
    }

    /// Whether the Raft loop must be woken as soon as an entry is applied.
    boolean awaitsApply() {
        return queue.awaitsApply() || !hasAppliedCurrentTerm();
    }

    /// When the Raft loop must run even without new input; [Long#MAX_VALUE] for never.
    long nextDeadlineNs() {
        return large.nextCheckNs();
    }

    /// Refuses all proposals, because the member is stopping.
    void close() {
        registry.forEach(proposal -> refuse(proposal, ErrorCode.STOPPED));
        queue.close(this::refuseAsStopped);
    }

    /// Refuses a proposal that has arrived during the stop or later. Any thread.
    private void refuseAsStopped(PendingProposal proposal) {
        if (waiting.take(proposal)) {
            proposal.refuse(new KvException(ErrorCode.STOPPED));
            proposal.loop().execute(proposal);
        }
    }

    private void onProposalFailed(PendingProposal proposal) {
        state.proposalFailed();
        outbox.add(proposal.loop(), proposal);
    }

    private void refuse(PendingProposal proposal, ErrorCode reason) {
        if (waiting.take(proposal)) {
            proposal.refuse(new KvException(reason));
            outbox.add(proposal.loop(), proposal);
        }
    }
}
