package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.SnapshotMeta;

/// Simulates kvd-apply for a [ScriptedMember]. Its state is the list of applied writes, so a write
/// that is applied twice shows twice.
final class ScriptedStateMachine {

    /// The highest index that may be applied. Later entries wait, and so does every task behind
    /// them.
    long applyLimitIndex = Long.MAX_VALUE;
    boolean engineBehind;
    private final ProposalRegistry registry;
    private final ConfState voters;
    private final Queue<Object> tasks = new ArrayDeque<>();
    private final List<ReadBatch> reads = new ArrayList<>();
    private final Map<SnapshotMeta, List<String>> snapshots = new HashMap<>();
    private List<String> writes = new ArrayList<>();
    private EntryId lastApplied = EntryId.ZERO;

    ScriptedStateMachine(ProposalRegistry registry, ConfState voters) {
        this.registry = registry;
        this.voters = voters;
    }

    static byte[] encodeLearner(long requestId, long learner) {
        InternalRaftRequest.Builder change = ScriptedMember.command("learner " + learner, 0);
        change.getHeaderBuilder().setID(requestId);
        change.getPutBuilder().setLease(learner);
        return change.build().toByteArray();
    }

    List<String> writes() {
        return List.copyOf(writes);
    }

    void pause() {
        applyLimitIndex = lastApplied.index();
    }

    void resume() {
        applyLimitIndex = Long.MAX_VALUE;
    }

    SnapshotMeta takeSnapshot() {
        var snapshot = new SnapshotMeta(lastApplied.index(), lastApplied.term(), voters);
        snapshots.put(snapshot, writes());
        return snapshot;
    }

    void receiveSnapshot(SnapshotMeta snapshot, ScriptedStateMachine sender) {
        snapshots.put(snapshot, sender.snapshots.get(snapshot));
    }

    /// Queues work from the Raft loop.
    ///
    /// @param task an [Entry], a [SnapshotMeta] or a [ReadBatch]
    void enqueue(Object task) {
        if (task instanceof ReadBatch batch) {
            reads.add(batch);
        } else {
            tasks.add(task);
        }
    }

    /// Applies the entries, installs the snapshot and runs the reads that may proceed now. Returns
    /// whether it applied or installed anything.
    boolean run(RaftLoop loop) {
        int before = tasks.size();
        while (tasks.peek() instanceof Entry entry && entry.index() <= applyLimitIndex) {
            tasks.remove();
            apply(entry, loop);
        }
        if (tasks.size() < before) {
            loop.tell(new RaftEvent.Applied(lastApplied.index()));
        }
        if (tasks.peek() instanceof SnapshotMeta snapshot && snapshot.index() <= applyLimitIndex) {
            tasks.remove();
            writes = new ArrayList<>(snapshots.get(snapshot));
            lastApplied = snapshot.id();
            loop.tell(new RaftEvent.Installed(snapshot));
        }
        while (!reads.isEmpty() && reads.getFirst().index() <= lastApplied.index()) {
            reads.removeFirst().readers().forEach(Runnable::run);
        }
        return tasks.size() < before;
    }

    private void apply(Entry entry, RaftLoop loop) {
        assertEquals(lastApplied.index() + 1, entry.index(), "entries are applied in order");
        lastApplied = entry.id();
        if (!(entry.payload() instanceof CommandPayload payload)) {
            return;
        }
        InternalRaftRequest command = decode(payload);
        writes.add(command.getPut().getKey().toStringUtf8());
        if (entry.kind().changesMembership()) {
            loop.tell(new RaftEvent.ConfChanged(
                    ConfChange.single(ConfChange.Kind.ADD_LEARNER, command.getPut().getLease())));
        }
        PendingProposal proposal = registry.take(command.getHeader().getID());
        if (proposal != null) {
            proposal.succeed(entry.index());
            proposal.run();
        }
    }

    private static InternalRaftRequest decode(CommandPayload payload) {
        try {
            return payload.request();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
