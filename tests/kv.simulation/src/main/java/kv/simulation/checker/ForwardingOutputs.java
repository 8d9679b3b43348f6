package kv.simulation.checker;

import java.util.List;
import kv.api.ErrorCode;
import kv.member.consensus.LogTail;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.ReadBatch;
import kv.member.consensus.TermProposal;
import kv.raft.model.Entry;
import kv.raft.model.HardState;
import kv.raft.model.Message;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.transport.peer.TermProposalResult;

/// Forwards all calls to another object. Subclasses override the calls that they observe or change.
public class ForwardingOutputs implements RaftOutputs {

    private final RaftOutputs real;

    public ForwardingOutputs(RaftOutputs real) {
        this.real = real;
    }

    @Override
    public void write(Ready.Persist write) {
        real.write(write);
    }

    @Override
    public void syncCommit(HardState state) {
        real.syncCommit(state);
    }

    @Override
    public void apply(List<Entry> committed) {
        real.apply(committed);
    }

    @Override
    public void confirmed(ReadBatch batch) {
        real.confirmed(batch);
    }

    @Override
    public void mark(SnapshotMeta at, long releaseBelow) {
        real.mark(at, releaseBelow);
    }

    @Override
    public void install(SnapshotMeta snapshot) {
        real.install(snapshot);
    }

    @Override
    public void ignore(SnapshotMeta snapshot) {
        real.ignore(snapshot);
    }

    @Override
    public void refused(Ready.LogLoss loss) {
        real.refused(loss);
    }

    @Override
    public void load(LogTail.Missing missing) {
        real.load(missing);
    }

    @Override
    public void send(List<Message> messages) {
        real.send(messages);
    }

    @Override
    public TermProposalResult forward(TermProposal proposal) {
        return real.forward(proposal);
    }

    @Override
    public boolean engineBehind() {
        return real.engineBehind();
    }

    @Override
    public boolean reaches(long id) {
        return real.reaches(id);
    }

    @Override
    public long delayNs(long leader) {
        return real.delayNs(leader);
    }

    @Override
    public ErrorCode timeout(long startNs) {
        return real.timeout(startNs);
    }
}
