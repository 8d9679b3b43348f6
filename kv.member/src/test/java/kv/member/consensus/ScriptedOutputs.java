package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import kv.api.ErrorCode;
import kv.raft.model.Entry;
import kv.raft.model.HardState;
import kv.raft.model.Message;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.transport.peer.TermProposalResult;

/// The disk and the links of a [ScriptedMember].
final class ScriptedOutputs implements RaftOutputs {

    /// While set, the disk completes nothing.
    boolean diskStalled;
    /// How long the network and the disk claim to need.
    long delayNs;
    /// If false, the member forwards commands without a term, as to a leader that runs etcd.
    TermProposalResult forwardResult = TermProposalResult.TAKEN;
    /// The members to which there is no connection.
    final Set<Long> unreachable = new HashSet<>();
    /// The commit index that was last passed to the disk.
    long writtenCommitIndex;
    /// A text for each log mark, load of entries, ignored snapshot and lost log of a peer, in
    /// order.
    final List<String> notes = new ArrayList<>();
    private final long id;
    private final ScriptedCluster cluster;
    private final ScriptedStateMachine machine;
    private final TreeMap<Long, Entry> entriesOnDisk = new TreeMap<>();
    private final Queue<RaftEvent> diskReports = new ArrayDeque<>();

    ScriptedOutputs(long id, ScriptedCluster cluster, ScriptedStateMachine machine) {
        this.id = id;
        this.cluster = cluster;
        this.machine = machine;
    }

    /// Completes the disk's work, unless it is stalled. Returns whether there was any.
    boolean runDisk(RaftLoop loop) {
        boolean busy = !diskStalled && !diskReports.isEmpty();
        while (!diskStalled && !diskReports.isEmpty()) {
            loop.tell(diskReports.remove());
        }
        return busy;
    }

    @Override
    public void write(Ready.Persist write) {
        write.entries().forEach(entry -> entriesOnDisk.put(entry.index(), entry));
        if (write.change() != Ready.HardStateChange.NONE) {
            writtenCommitIndex = write.hardState().commit();
        }
        diskReports.add(new RaftEvent.Persisted(write.sequence()));
    }

    @Override
    public void syncCommit(HardState state) {
        writtenCommitIndex = state.commit();
        diskReports.add(new RaftEvent.CommitDurable(state.commit()));
    }

    @Override
    public void load(LogTail.Missing missing) {
        notes.add("load from " + missing.from());
        diskReports.add(new RaftEvent.Loaded(
                List.copyOf(entriesOnDisk.subMap(missing.from(), missing.to()).values())));
    }

    @Override
    public void mark(SnapshotMeta at, long releaseBelow) {
        notes.add("mark " + at.index() + ", release " + releaseBelow);
        entriesOnDisk.headMap(releaseBelow, true).clear();
    }

    @Override
    public void apply(List<Entry> committed) {
        committed.forEach(machine::enqueue);
    }

    @Override
    public void confirmed(ReadBatch batch) {
        machine.enqueue(batch);
    }

    @Override
    public void install(SnapshotMeta snapshot) {
        machine.enqueue(snapshot);
    }

    @Override
    public void ignore(SnapshotMeta snapshot) {
        notes.add("ignore snapshot " + snapshot.index());
    }

    @Override
    public void send(List<Message> messages) {
        messages.forEach(one -> cluster.send(new ScriptedCluster.Packet(id, one.to(), one)));
    }

    @Override
    public TermProposalResult forward(TermProposal proposal) {
        if (forwardResult == TermProposalResult.TAKEN) {
            cluster.send(new ScriptedCluster.Packet(id, proposal.to(), proposal));
        }
        return forwardResult;
    }

    @Override
    public void refused(Ready.LogLoss loss) {
        notes.add("member " + loss.member() + " has lost its log");
    }

    @Override
    public boolean reaches(long member) {
        return member != 0 && member != id && !unreachable.contains(member);
    }

    @Override
    public boolean engineBehind() {
        return machine.engineBehind;
    }

    @Override
    public long delayNs(long leader) {
        return delayNs;
    }

    @Override
    public ErrorCode timeout(long startNs) {
        return ErrorCode.TIMEOUT;
    }
}
