package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.ClientCall;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.TrackedCall;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.consensus.ReadRequest;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.KeyCounts;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.RequestMeters;
import kv.member.consensus.command.SlowRequests;
import kv.member.consensus.command.WriteAdmission;
import kv.member.consensus.command.WritePriority;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.member.service.auth.token.SimpleTokens;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.range.ReadBudget;
import org.junit.jupiter.api.Test;

class ApplyLoopTest {

    private static final int ENTRY_COUNT = 100;
    private static final long MS = 1_000_000;

    private final MetricRegistry metrics = MetricRegistry.none();
    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults().withBatchBytes(16L << 20),
            revision -> ResponseHeader.getDefaultInstance());
    private final ProposalRegistry registry = new ProposalRegistry(new WriteAdmission(1));
    private final AtomicInteger engineWakeups = new AtomicInteger();
    private long queuedIndex;
    private final EntryClock clock = new EntryClock();
    private final ApplyLoop apply = new ApplyLoop(new ApplyLoop.Parts(store,
            new Cluster(store.view().tables(), new LearnerLimit(1)),
            new Alarms(store.view().tables()),
            new SimpleTokens(Long.MAX_VALUE, Clock.SYSTEM, new Random(1), 0),
            registry,
            new CommandMeter(metrics, new RequestMeters(clock, new KeyCounts(metrics),
                    new SlowRequests(metrics, Long.MAX_VALUE)))),
            event -> { }, engineWakeups::incrementAndGet, Wakeup.NONE);

    /// A clock by which each applied entry takes a given time.
    private final class EntryClock implements Clock {

        private long nsPerEntry;
        private long countedIndex;
        private long nowNs;

        @Override
        public long nowNs() {
            nowNs += (store.appliedIndex() - countedIndex) * nsPerEntry;
            countedIndex = store.appliedIndex();
            return nowNs;
        }

        @Override
        public long unixMs() {
            return 0;
        }
    }

    /// The first entry stores 1 MiB. Each other one has a few bytes, and stores that value again.
    private static Entry put(long index) {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"));
        if (index == 1) {
            put.setValue(ByteString.copyFrom(new byte[1 << 20]));
        } else {
            put.setIgnoreValue(true);
        }
        return new Entry(1, index, EntryKind.NORMAL,
                CommandPayload.of(InternalRaftRequest.newBuilder().setPut(put).build()));
    }

    private void applyAllThatIsPossible() {
        int work;
        do {
            work = apply.doWork(1);
        } while (work > 0);
    }

    @Test
    void waitsForTheEngineInTheMiddleOfAListOfEntries() {
        apply.apply(LongStream.rangeClosed(1, ENTRY_COUNT).mapToObj(ApplyLoopTest::put).toList());
        applyAllThatIsPossible();
        assertEquals(48, store.appliedIndex(), "two batches of 16 MiB wait, and a third is full");

        for (int commit = 0; commit < ENTRY_COUNT; commit++) {
            store.committer().doWork(() -> ENTRY_COUNT);
            applyAllThatIsPossible();
        }
        assertEquals(ENTRY_COUNT, store.view().appliedIndex());
    }

    @Test
    void onlyNewDataWaitsForACompactionThatHurries() {
        store.hurryCompactionsWhile(() -> true);
        var compaction = InternalRaftRequest.newBuilder();
        compaction.getCompactionBuilder().setRevision(2);
        var deletion = InternalRaftRequest.newBuilder();
        deletion.getDeleteRangeBuilder().setKey(ByteString.copyFromUtf8("b"));
        apply.apply(List.of(put(1),
                new Entry(1, 2, EntryKind.NORMAL, CommandPayload.of(compaction.build())),
                new Entry(1, 3, EntryKind.NORMAL, CommandPayload.of(deletion.build())), put(4)));
        List<Long> afterAll = new ArrayList<>();
        apply.afterAll(() -> afterAll.add(store.appliedIndex()));
        applyAllThatIsPossible();
        assertEquals(3, store.view().appliedIndex());

        while (!store.compactions().isDone()) {
            assertTrue(store.committer().doWork(() -> ENTRY_COUNT) > 0);
            applyAllThatIsPossible();
        }
        assertEquals(List.of(4L), afterAll);
    }

    /// kvd-engine may be waiting for the end of a pause between two steps.
    @Test
    void wakesTheEngineOnceWhenARunningCompactionBeginsToHurry() {
        beginCompaction();
        engineWakeups.set(0);

        store.hurryCompactionsWhile(() -> true);
        applyAllThatIsPossible();

        assertEquals(1, engineWakeups.get());
    }

    /// Other threads decide that a compaction must hurry, and do not wake kvd-apply.
    @Test
    void hasADeadlineOnlyUntilACompactionEnds() {
        beginCompaction();
        apply.apply(List.of(put(3)));
        applyAllThatIsPossible();
        apply.doWork(1 + store.sealAgeNs()); // ends the deadline of the open batch
        assertNotEquals(Long.MAX_VALUE, apply.nextDeadlineNs());

        while (store.compacting()) {
            store.committer().doWork(() -> ENTRY_COUNT);
            applyAllThatIsPossible();
        }
        assertEquals(Long.MAX_VALUE, apply.nextDeadlineNs());
    }

    private void beginCompaction() {
        var compaction = InternalRaftRequest.newBuilder();
        compaction.getCompactionBuilder().setRevision(2);
        apply.apply(List.of(put(1),
                new Entry(1, 2, EntryKind.NORMAL, CommandPayload.of(compaction.build()))));
        applyAllThatIsPossible();
    }

    @Test
    void refusesTheReadsThatWaitAtTheStopOrArriveLater() {
        var read = new RefusedRead(Runnable::run, Long.MAX_VALUE, new ArrayList<>());
        apply.confirmed(1, read);
        applyAllThatIsPossible();
        apply.confirmed(1, read);

        apply.onClose();
        apply.confirmed(1, read);

        assertEquals(Collections.nCopies(3, ErrorCode.STOPPED), read.refusals());
    }

    private record RefusedRead(Executor loop, long deadlineNs, List<ErrorCode> refusals)
            implements ReadRequest {

        @Override
        public void run() {
            throw new AssertionError("the read index is not applied");
        }

        @Override
        public void refuse(KvException reason) {
            refusals.add(reason.code().orElseThrow());
        }
    }

    @Test
    void theAuditHearsOfADeletionWhoseResponseIsTooLarge() {
        var command = InternalRaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setID(7));
        command.getTxnBuilder().addSuccessBuilder().getRequestDeleteRangeBuilder()
                .setKey(ByteString.copyFromUtf8("a")).setRangeEnd(ByteString.copyFromUtf8("b"))
                .setPrevKv(true);
        CommandPayload deletion = CommandPayload.of(command.build());
        List<Object> heard = new ArrayList<>();
        var proposal =
                new PendingProposal(7, deletion, 0, 1, Runnable::run, new LowMemoryWaiter(heard));
        proposal.madeBy(new TrackedCall(ClientCall.unlimited()) {
            @Override
            public void auditSuccess(MessageLite response) {
                heard.add(((TxnResponse) response).getResponses(0).getResponseDeleteRange()
                        .getDeleted());
            }
        }, WritePriority.NORMAL);
        registry.add(proposal);
        apply.apply(List.of(put(1), new Entry(1, 2, EntryKind.NORMAL, deletion)));
        applyAllThatIsPossible();

        assertEquals(List.of(1L, StatusCode.RESOURCE_EXHAUSTED), heard);
    }

    /// A waiter with next to no memory for its response.
    private record LowMemoryWaiter(List<Object> results) implements PendingProposal.Waiter {

        @Override
        public ReadBudget responseBudget() {
            return ReadBudget.of(new MemoryBudget(1 << 10));
        }

        @Override
        public void applied(Object result) {
            results.add(result);
        }

        @Override
        public void refused(KvException refusal) {
            results.add(refusal.status());
        }
    }

    /// Adds entries that take a time each, and runs one turn.
    private void turn(int addedCount, long msPerEntry) {
        apply.apply(LongStream.rangeClosed(queuedIndex + 1, queuedIndex + addedCount)
                .mapToObj(ApplyLoopTest::put).toList());
        queuedIndex += addedCount;
        clock.nsPerEntry = msPerEntry * MS;
        apply.doWork(clock.nowNs());
    }

    @Test
    void publishesSlowEntriesBeforeItAppliesMore() {
        turn(10, 4);

        assertEquals(3, store.view().appliedIndex());
    }

    @Test
    void estimatesTheWaitOnlyWhileItStaysBehind() {
        turn(2, 20);
        turn(1, 5_000);
        assertEquals(0, apply.waitNs(queuedIndex), "one slow backlog may be a pause");

        turn(2, 20);
        assertEquals(2 * 20 * MS, apply.waitNs(queuedIndex));
        assertEquals(4 * 20 * MS, apply.waitNs(1_000), "a sudden crowd may be cheap");

        applyAllThatIsPossible();
        assertEquals(0, apply.waitNs(1_000));
    }

    @Test
    void aRunOfSlowEntriesWithinABacklogDoesNotSetItsPace() {
        turn(10, 20);
        turn(0, 20);
        turn(0, 20);
        turn(0, 20);

        assertEquals(0, apply.waitNs(queuedIndex));
    }
}
