package kv.member.consensus.apply;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.call.audit.LeaseKeys;
import kv.member.cluster.Cluster;
import kv.member.cluster.ConfChanges;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.ReadBatch;
import kv.member.consensus.ReadRequest;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.V2Request;
import kv.member.loop.Loop;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;
import kv.member.service.auth.token.Tokens;
import kv.raft.model.ConfChange;
import kv.raft.model.Entry;
import kv.raft.model.InvariantError;
import kv.raft.model.Payload;
import kv.store.mvcc.EngineState;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;

/// Owns all replicated state, on `kvd-apply`. Each turn applies committed entries in log order,
/// publishes the new state, and then sends the responses.
///
/// A turn applies a bounded number of entries. It also ends when their changes fill a batch, or
/// when their responses have waited for some milliseconds. While the storage engine is too far
/// behind to take that batch, further entries stay queued. So does an entry that adds data, while
/// [MvccStore#compactionFirst] is true.
public final class ApplyLoop implements Loop {

    private static final int MAX_ENTRIES = 1024;
    private static final long MAX_TURN_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long SEAL_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MIN_SEAL_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final MvccStore store;
    private final Cluster cluster;
    private final CommandApplier applier;
    private final ProposalRegistry registry;
    private final Consumer<RaftEvent> raft;
    private final Wakeup engine;
    private final ApplyQueue committed;
    private final Mailbox<ReadBatch> confirmed;
    private final Mailbox<Runnable> tasks;
    private final PendingResponses responses;
    private final ArrayDeque<ReadBatch> waiting = new ArrayDeque<>();
    private boolean unsealed;
    private long nextSealNs = Long.MAX_VALUE;
    private long nextCompactionNs = Long.MAX_VALUE;

    /// The parts of a member's state that committed commands change, and the proposals that wait
    /// for these commands.
    ///
    /// @param store keys, leases and users; only this loop changes them
    /// @param cluster members and versions; only this loop changes them
    /// @param alarms active alarms; only this loop changes them
    /// @param tokens the tokens of logged-in users
    /// @param registry the proposals that wait for their entries
    /// @param meter measures commands
    public record Parts(MvccStore store, Cluster cluster, Alarms alarms, Tokens tokens,
            ProposalRegistry registry, CommandMeter meter) {
    }

    /// @param raft receives the applied index and membership changes
    /// @param engine wakes kvd-engine when there are changes to commit
    /// @param wakeup wakes this loop's thread
    public ApplyLoop(
            Parts parts, Consumer<RaftEvent> raft, Wakeup engine, Wakeup wakeup) {
        this.store = parts.store();
        this.cluster = parts.cluster();
        this.applier = new CommandApplier(
                cluster, parts.alarms(), parts.tokens(), parts.meter());
        this.registry = parts.registry();
        this.responses = new PendingResponses(parts.meter()::start);
        this.raft = raft;
        this.engine = engine;
        this.committed = new ApplyQueue(wakeup);
        this.confirmed = new Mailbox<>(wakeup);
        this.tasks = new Mailbox<>(wakeup);
        cluster.onLateLearner(id -> raft.accept(new RaftEvent.ConfChanged(
                ConfChange.single(ConfChange.Kind.ADD_LEARNER, id))));
    }

    /// Queues committed entries, which follow those queued before. Any thread.
    public void apply(List<Entry> entries) {
        committed.put(entries);
    }

    /// Queues reads that run once their read index is applied. Any thread.
    public void confirmed(ReadBatch batch) {
        confirmed.put(batch);
    }

    /// Runs a read on its loop once its read index is applied, which may be now. Any thread.
    public void confirmed(long index, ReadRequest read) {
        if (index <= store.view().appliedIndex()) {
            read.loop().execute(read);
        } else {
            confirmed(new ReadBatch(index, List.of(read)));
        }
    }

    /// Runs a task between two batches of entries, when all applied entries are published. Any
    /// thread.
    public void run(Runnable task) {
        tasks.put(task);
    }

    /// Runs a task as soon as no committed entries are queued. Any thread.
    public void afterAll(Runnable task) {
        run(() -> committed.whenEmpty(task));
    }

    /// Replaces the store's state by that of a snapshot, and reloads the data that this loop keeps
    /// in memory. Called on this loop's thread.
    ///
    /// @return see [MvccStore#replaceBy]
    public EngineState replaceState(MvccStore.Prepared snapshot) {
        return applier.replaceState(store, snapshot);
    }

    /// Whether the storage engine is behind, so that only half a batch can still be applied. Any
    /// thread.
    public boolean engineBehind() {
        return store.nearlyFull();
    }

    /// An estimate of the time until an index is applied; 0 unless this loop has been behind for a
    /// while. Any thread.
    public long waitNs(long index) {
        return committed.waitNs(index - store.view().appliedIndex());
    }

    @Override
    public int doWork(long nowNs) {
        int work = applyEntries(nowNs);
        if (store.countQuotasSlice() || store.countSnapshotSlice()) {
            work++;
        }
        work += confirmed.drain(Integer.MAX_VALUE, waiting::add);
        serveReads();
        work += runTasks();
        responses.outbox().flush();
        store.watch().turn(nowNs);
        sealIfDue(nowNs);
        return work + compact(nowNs);
    }

    @Override
    public long nextDeadlineNs() {
        return unsealed ? Math.min(nextSealNs, nextCompactionNs) : nextCompactionNs;
    }

    @Override
    public void onClose() {
        applyEntries(nextSealNs);
        responses.outbox().flush();
        store.seal();
        engine.wake();
        refuseReads();
    }

    /// Refuses the waiting reads and all later ones. Any thread, once the loop has ended.
    public void refuseReads() {
        waiting.forEach(ApplyLoop::refuseAsStopped);
        waiting.clear();
        confirmed.close(ApplyLoop::refuseAsStopped);
    }

    private static void refuseAsStopped(ReadBatch batch) {
        batch.readers().forEach(ReadRequest::refuseAsStopped);
    }

    /// Runs the queued tasks. Then wakes kvd-engine, because a task may have requested a snapshot.
    private int runTasks() {
        int ran = tasks.drain(MAX_ENTRIES, Runnable::run);
        ran += committed.runIfEmpty();
        if (ran > 0) {
            engine.wake();
        }
        return ran;
    }

    private int applyEntries(long nowNs) {
        if (store.batchFull()) {
            sealIfDue(nowNs); // kvd-engine was behind when the batch became full
        }
        int count = 0;
        while (count < MAX_ENTRIES && !store.batchFull() && responses.turnAgeNs() < MAX_TURN_NS) {
            Entry entry =
                    store.compactionFirst() ? committed.pollUnlessAddsData() : committed.poll();
            if (entry == null) {
                break;
            }
            responses.applying();
            apply(entry);
            count++;
        }
        if (count > 0) {
            store.publish();
            raft.accept(new RaftEvent.Applied(store.appliedIndex()));
            committed.onTurnEnd(store.appliedIndex(), nowNs + responses.turnAgeNs());
            responses.release(!committed.isEmpty());
            if (!unsealed) {
                unsealed = true;
                nextSealNs = nowNs + sealCheckNs();
            }
        }
        return count;
    }

    private void apply(Entry entry) {
        WriteTxn txn = store.begin(entry.index(), entry.term());
        if (entry.kind().changesMembership()) {
            changeMembership(entry, txn);
        } else if (entry.payload() != Payload.EMPTY) {
            applyCommand((CommandPayload) entry.payload(), txn);
        }
        txn.countEntryBytes(entry.sizeBytes());
        txn.end();
    }

    private void applyCommand(CommandPayload payload, WriteTxn txn) {
        InternalRaftRequest command;
        try {
            command = payload.request();
        } catch (V2Request.KeyChange change) {
            applier.skip(change);
            return;
        } catch (InvalidProtocolBufferException e) {
            throw new InvariantError("a committed entry cannot be decoded: " + e.getMessage());
        }
        long id = command.getHeader().getID();
        PendingProposal proposal = registry.take(id);
        if (proposal == null) {
            txn.responseNotNeeded();
        } else if (proposal.responseBudget() != null) {
            txn.respondWithin(proposal.responseBudget());
        } else if (command.hasLeaseRevoke()) {
            proposal.revoking(LeaseKeys.of(store.lessor(), command.getLeaseRevoke().getID()));
        }
        try {
            Object response = applier.apply(command, txn);
            settle(proposal, response, txn.responseTooLarge().orElse(null));
        } catch (KvException refusal) {
            settle(proposal, null, refusal);
        }
        payload.forget();
    }

    private void changeMembership(Entry entry, WriteTxn txn) {
        if (entry.payload() == Payload.EMPTY) {
            raft.accept(new RaftEvent.ConfChanged(ConfChange.leaveJoint()));
            return;
        }
        ConfChanges.Decoded decoded =
                ConfChanges.decode(entry.kind(), ((CommandPayload) entry.payload()).bytes());
        PendingProposal proposal = registry.take(decoded.id());
        try {
            cluster.apply(decoded, txn);
            raft.accept(new RaftEvent.ConfChanged(decoded.change()));
            raft.accept(new RaftEvent.Listed(cluster.membership().configuration()));
            settle(proposal, cluster.membership(), null);
        } catch (KvException refusal) {
            raft.accept(new RaftEvent.ConfChanged(refused(decoded.change())));
            settle(proposal, null, refusal);
        }
    }

    /// Creates the change that the raft core gets for a change that the membership rules refuse. It
    /// has no effect. The raft core must be told about every committed change, even about a refused
    /// one.
    private static ConfChange refused(ConfChange change) {
        return ConfChange.single(change.steps().getFirst().kind(), 0);
    }

    private void settle(PendingProposal proposal, Object outcome, KvException refusal) {
        if (proposal == null) {
            return;
        }
        if (refusal == null) {
            proposal.succeed(outcome);
        } else if (outcome instanceof MessageLite response) {
            proposal.succeedUnsent(response, refusal);
        } else {
            proposal.refuse(refusal);
        }
        responses.add(proposal);
    }

    private void serveReads() {
        long applied = store.view().appliedIndex();
        while (!waiting.isEmpty() && waiting.peek().index() <= applied) {
            for (ReadRequest read : waiting.poll().readers()) {
                responses.outbox().add(read.loop(), read);
            }
        }
    }

    /// Passes a compaction to kvd-engine, or removes a slice of its history from the index after
    /// that. Polls during a compaction, because no thread wakes this loop when a client releases
    /// the history, or when the compaction must hurry.
    private int compact(long nowNs) {
        if (!store.compactSlice()) {
            nextCompactionNs = store.compacting() ? nowNs + SEAL_CHECK_NS : Long.MAX_VALUE;
            return 0;
        }
        engine.wake();
        return 1;
    }

    private void sealIfDue(long nowNs) {
        if (unsealed && store.sealIfDue(nowNs)) {
            unsealed = false;
            engine.wake();
        } else if (unsealed && nextSealNs - nowNs <= 0) {
            nextSealNs = nowNs + sealCheckNs();
        }
    }

    private long sealCheckNs() {
        return Math.clamp(store.sealAgeNs(), MIN_SEAL_CHECK_NS, SEAL_CHECK_NS);
    }
}
