package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.ClientCall;
import kv.member.call.CallerIdentifier;
import kv.member.consensus.LogRetention;
import kv.member.consensus.LogTail;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.ReadBatch;
import kv.member.consensus.TermProposal;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.Proposer;
import kv.member.consensus.command.RequestIds;
import kv.member.loop.Loop;
import kv.member.loop.LoopThread;
import kv.member.loop.Mailbox;
import kv.member.service.Reads;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.RaftNode;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.HardState;
import kv.raft.model.LogStorage;
import kv.raft.model.Message;
import kv.raft.model.RaftConfig;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.transport.peer.TermProposalResult;

/// The only voter of a cluster, with the Raft loop, the apply loop and the engine loop on their own
/// threads. A fourth thread stands for the log, and reports each write as durable.
final class RunningLeader implements AutoCloseable {

    private static final long ID = 1;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_BYTES = 4 << 20;

    final RunningStore running =
            new RunningStore(new HeapEngine(HeapState.EMPTY), History.options(), this::tellRaft);

    private final LoopThread raftThread = Threads.loopThread("kvd-raft", running.clock);
    private final LoopThread walThread = Threads.loopThread("kvd-wal", running.clock);
    private final Mailbox<RaftEvent> writes = new Mailbox<>(walThread);
    private final RaftLoop raft;
    private final Proposer proposer;
    private final Reads reads;

    RunningLeader() {
        var log = new LogTail(new LogStorage.InitialState(HardState.EMPTY, ConfState.ofVoters(ID)),
                SnapshotMeta.NONE, List.of(), MAX_BYTES);
        var timing = new RaftLoop.Timing(
                TIMEOUT_NS, 10, true, TIMEOUT_NS, true, new LogRetention.Sizes(1, MAX_BYTES, 0), 1);
        raft = new RaftLoop(new RaftNode(RaftConfig.of(ID, bound -> 0), log, 0), log, timing,
                new Outputs(), running.registry, raftThread);
        proposer = new Proposer(new RequestIds(ID, 0), running.registry, raft::propose,
                running.clock, CallerIdentifier.UNKNOWN,
                new Proposer.Limits(() -> 0, () -> 0, MAX_BYTES, TIMEOUT_NS, ProposalCheck.NONE));
        reads = new Reads(raft, running.apply, running.clock, TIMEOUT_NS, MAX_BYTES);
        Loop wal = nowNs -> writes.drain(1, this::tellRaft);
        walThread.start(List.of(wal));
        raftThread.start(List.of(Threads.withoutDeadlines(raft)));
    }

    private void tellRaft(RaftEvent event) {
        raft.tell(event);
    }

    /// Proposes a client's put, and waits for its revision; empty if the put is refused.
    OptionalLong put() {
        var revision = new CompletableFuture<OptionalLong>();
        proposer.propose(ClientCall.unlimited(), History.put(0), new PendingProposal.Waiter() {
            @Override
            public void applied(Object result) {
                answer(revision, OptionalLong.of(((PutResponse) result).getHeader().getRevision()));
            }

            @Override
            public void refused(KvException refusal) {
                answer(revision, OptionalLong.empty());
            }
        });
        return revision.join();
    }

    /// Waits for the revision that a linearizable read sees; empty if the read is refused.
    OptionalLong read() {
        var revision = new CompletableFuture<OptionalLong>();
        reads.linearizable(ClientCall.unlimited(),
                () -> answer(revision, OptionalLong.of(running.store.view().revision())),
                refusal -> answer(revision, OptionalLong.empty()));
        return revision.join();
    }

    private static void answer(CompletableFuture<OptionalLong> request, OptionalLong revision) {
        assertTrue(request.complete(revision), "a request is answered twice");
    }

    /// Advances the time to the timeout of the waiting requests, and to the next tick.
    void passTimeout() {
        running.clock.advance(TIMEOUT_NS);
        raftThread.wake();
    }

    /// Stops the loops in the order of `ThreadedMember`.
    @Override
    public void close() {
        raftThread.close();
        walThread.close();
        running.close();
    }

    private final class Outputs implements RaftOutputs {

        @Override
        public void write(Ready.Persist write) {
            writes.put(new RaftEvent.Persisted(write.sequence()));
        }

        @Override
        public void syncCommit(HardState state) {
            writes.put(new RaftEvent.CommitDurable(state.commit()));
        }

        @Override
        public void apply(List<Entry> committed) {
            running.apply.apply(committed);
        }

        @Override
        public void confirmed(ReadBatch batch) {
            running.apply.confirmed(batch);
        }

        @Override
        public boolean engineBehind() {
            return running.apply.engineBehind();
        }

        @Override
        public long delayNs(long leader) {
            return 0;
        }

        @Override
        public ErrorCode timeout(long startNs) {
            return ErrorCode.TIMEOUT;
        }

        @Override
        public void mark(SnapshotMeta at, long releaseBelow) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void install(SnapshotMeta snapshot) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void ignore(SnapshotMeta snapshot) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void load(LogTail.Missing missing) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void send(List<Message> messages) {
            throw new UnsupportedOperationException();
        }

        @Override
        public TermProposalResult forward(TermProposal proposal) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void refused(Ready.LogLoss loss) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean reaches(long id) {
            throw new UnsupportedOperationException();
        }
    }
}
