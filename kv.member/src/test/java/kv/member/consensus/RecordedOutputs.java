package kv.member.consensus;

import java.util.ArrayList;
import java.util.List;
import kv.api.ErrorCode;
import kv.raft.model.Entry;
import kv.raft.model.HardState;
import kv.raft.model.Message;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.transport.peer.TermProposalResult;

/// Records the output of a Raft loop, and simulates its disk.
final class RecordedOutputs implements RaftOutputs {

    final List<Message> sent = new ArrayList<>();
    final List<ReadBatch> confirmed = new ArrayList<>();
    final List<Entry> applied = new ArrayList<>();
    final List<TermProposal> forwarded = new ArrayList<>();
    boolean takesTermProposals;
    long syncedCommitIndex;
    boolean diskWorks = true;
    long writtenSequence;
    private long reportedSequence;

    /// Reports the writes as durable, unless the disk is stalled.
    void reportPersisted(RaftLoop loop) {
        if (diskWorks && writtenSequence > reportedSequence) {
            reportedSequence = writtenSequence;
            loop.tell(new RaftEvent.Persisted(writtenSequence));
        }
    }

    <M extends Message> List<M> sent(Class<M> kind) {
        return sent.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    @Override
    public void write(Ready.Persist write) {
        writtenSequence = write.sequence();
    }

    @Override
    public void syncCommit(HardState state) {
        syncedCommitIndex = state.commit();
    }

    @Override
    public void apply(List<Entry> committed) {
        applied.addAll(committed);
    }

    @Override
    public void confirmed(ReadBatch batch) {
        confirmed.add(batch);
    }

    @Override
    public void mark(SnapshotMeta at, long releaseBelow) {
        throw new AssertionError("nothing is cut");
    }

    @Override
    public void install(SnapshotMeta snapshot) {
        throw new AssertionError("no snapshot came");
    }

    @Override
    public void ignore(SnapshotMeta snapshot) {
        throw new AssertionError("no snapshot came");
    }

    @Override
    public void load(LogTail.Missing missing) {
        throw new AssertionError("everything is in memory");
    }

    @Override
    public void send(List<Message> messages) {
        sent.addAll(messages);
    }

    @Override
    public TermProposalResult forward(TermProposal proposal) {
        return takesTermProposals && forwarded.add(proposal)
                ? TermProposalResult.TAKEN : TermProposalResult.UNSUPPORTED;
    }

    @Override
    public void refused(Ready.LogLoss loss) {
        throw new AssertionError(loss);
    }

    @Override
    public boolean engineBehind() {
        return false;
    }

    @Override
    public boolean reaches(long id) {
        return true;
    }

    @Override
    public long delayNs(long leader) {
        return 0;
    }

    @Override
    public ErrorCode timeout(long startNs) {
        return ErrorCode.TIMEOUT;
    }
}
