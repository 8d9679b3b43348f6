package kv.member.consensus;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.member.call.CallerIdentifier;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.Proposer;
import kv.member.consensus.command.RequestIds;
import kv.member.consensus.command.WriteAdmission;
import kv.raft.RaftNode;
import kv.raft.Status;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.HardState;
import kv.raft.model.LogStorage;
import kv.raft.model.Message;
import kv.raft.model.RaftConfig;
import kv.raft.model.SnapshotMeta;

/// A member of a [ScriptedCluster]: the real [Proposer] and [RaftLoop], with a scripted disk and
/// state machine.
final class ScriptedMember {

    static final int TIMEOUT_TICKS = 70;
    static final int READ_RETRY_TICKS = 5;

    final long id;
    final RaftLoop loop;
    final LogTail log;
    final Proposer proposer;
    final ProposalRegistry registry = new ProposalRegistry(new WriteAdmission(64 << 20));
    final ScriptedOutputs outputs;
    final ScriptedStateMachine stateMachine;
    /// The number of received packets whose connection the loop has not released yet.
    int unreleasedPackets;
    /// How often the loop's thread would have been woken.
    int wakeupCount;
    /// How long the committed entries are expected to take.
    long applyWaitNs;
    private final ScriptedCluster cluster;

    ScriptedMember(ScriptedCluster cluster, long id, ConfState voters, RaftConfig.Limits limits) {
        this.cluster = cluster;
        this.id = id;
        log = new LogTail(new LogStorage.InitialState(HardState.EMPTY, voters), SnapshotMeta.NONE,
                List.of(), 1 << 20);
        // The members time out in the order of their ids.
        var config = new RaftConfig(id,
                new RaftConfig.Election(ScriptedCluster.ELECTION_TICKS, 1, true, true), limits,
                bound -> (int) (2 * id) % bound);
        var timing = new RaftLoop.Timing(ScriptedCluster.TICK_NS, ScriptedCluster.ELECTION_TICKS,
                true, READ_RETRY_TICKS * ScriptedCluster.TICK_NS, id == 1,
                new LogRetention.Sizes(0, 1 << 20, 0), RequestIds.first(id, 0));
        stateMachine = new ScriptedStateMachine(registry, voters);
        outputs = new ScriptedOutputs(id, cluster, stateMachine);
        loop = new RaftLoop(new RaftNode(config, log, 0), log, timing, outputs, registry,
                () -> wakeupCount++);
        proposer = new Proposer(new RequestIds(id, 0), registry, loop::propose, cluster,
                CallerIdentifier.UNKNOWN, new Proposer.Limits(() -> 0, () -> applyWaitNs, 16 << 20,
                        TIMEOUT_TICKS * ScriptedCluster.TICK_NS, ProposalCheck.NONE));
    }

    /// Proposes a client's put, which the state machine records by its key.
    ScriptedWrite put(String key) {
        return put(key, 0);
    }

    ScriptedWrite put(String key, int valueBytes) {
        return put(key, valueBytes, ClientCall.unlimited());
    }

    ScriptedWrite put(String key, int valueBytes, CallContext call) {
        return submit(write -> proposer.propose(call, command(key, valueBytes), write));
    }

    /// Proposes a write of the member itself.
    ///
    /// @param leaderTerm the only term in which it is valid; 0 for any
    ScriptedWrite putInternal(String key, long leaderTerm) {
        return submit(write ->
                proposer.proposeAsLeader(leaderTerm, Runnable::run, command(key, 0), write));
    }

    /// Proposes a client's addition of a learner, which the state machine records as "learner ID".
    ScriptedWrite addLearner(long learner) {
        return submit(write -> proposer.proposeChange(ClientCall.unlimited(),
                ConfChange.single(ConfChange.Kind.ADD_LEARNER, learner),
                requestId -> ScriptedStateMachine.encodeLearner(requestId, learner), write));
    }

    ScriptedWrite submit(Consumer<ScriptedWrite> proposal) {
        var write = new ScriptedWrite();
        try {
            proposal.accept(write);
        } catch (KvException refusal) {
            write.refused(refusal);
        }
        cluster.runUntilIdle();
        return write;
    }

    static InternalRaftRequest.Builder command(String key, int valueBytes) {
        return InternalRaftRequest.newBuilder().setPut(PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[valueBytes])));
    }

    /// The writes that this member's state contains, in order.
    List<String> appliedWrites() {
        return stateMachine.writes();
    }

    /// Drops the applied entries from the log, so that a member which is missing one needs a
    /// snapshot.
    void compactLog() {
        log.compact(stateMachine.takeSnapshot());
    }

    void receive(Message message) {
        enqueue(message);
        cluster.runUntilIdle();
    }

    void sendEvent(RaftEvent event) {
        loop.tell(event);
        cluster.runUntilIdle();
    }

    /// Whether an event wakes the loop, or may wait for its next turn.
    boolean isWokenBy(RaftEvent event) {
        int before = wakeupCount;
        loop.tell(event);
        return wakeupCount > before;
    }

    Status status() {
        List<Status> answers = new ArrayList<>();
        sendEvent(new RaftEvent.Inspect(answers::add));
        return answers.getFirst();
    }

    void enqueue(Object content) {
        unreleasedPackets++;
        Runnable release = () -> unreleasedPackets--;
        loop.tell(content instanceof TermProposal proposal
                ? new RaftEvent.Forwarded(proposal, release)
                : new RaftEvent.Received((Message) content, release));
    }

    /// Runs one turn of the loop, the disk and the state machine. Returns whether any had work.
    boolean runTurn() {
        boolean busy = loop.doWork(cluster.nowNs()) > 0;
        busy |= outputs.runDisk(loop);
        return stateMachine.run(loop) || busy;
    }
}
