package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.storage.StorageEngine;
import kv.member.call.CallerIdentifier;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.Proposer;
import kv.member.consensus.command.RequestIds;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.Clock;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import kv.store.range.ResponseSizeEstimator;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which values are read before a write is proposed. The keys `0` to `4` are not in memory.
class ValuePrefetchTest {

    private final List<String> fetched = new ArrayList<>();
    private final List<Runnable> readTasks = new ArrayList<>();
    private final MvccStore store = openCold();
    private ReadPool pool = new ReadPool(readTasks::add);
    private final ProposalRegistry registry = new ProposalRegistry(new WriteAdmission(1 << 20));
    /// The tasks of the clock, by their delay in milliseconds.
    private final Map<Long, Runnable> timers = new HashMap<>();
    private final Clock clock = (Clock) Proxy.newProxyInstance(Clock.class.getClassLoader(),
            new Class<?>[] {Clock.class}, (proxy, method, arguments) ->
                    method.getName().equals("after")
                            ? timers.put((Long) arguments[0], (Runnable) arguments[1]) : 0L);
    private long backlog;
    private int proposedCount;

    private MvccStore openCold() {
        var engine = new HeapEngine(HeapState.EMPTY);
        MvccStore filled = open(engine);
        for (int i = 0; i < 5; i++) {
            WriteTxn txn = filled.begin(i + 1, 1);
            txn.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("" + i))
                    .setValue(ByteString.copyFrom(new byte[10_000])).build());
            txn.end();
        }
        filled.seal();
        filled.committer().doWork(() -> 5);
        return open((StorageEngine) Proxy.newProxyInstance(StorageEngine.class.getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getAll")) {
                        ((List<?>) arguments[1]).forEach(
                                key -> fetched.add("" + (RevisionKey.main((byte[]) key) - 2)));
                    }
                    return method.getName().equals("getIfCached")
                            ? null : method.invoke(engine, arguments);
                }));
    }

    private static MvccStore open(StorageEngine engine) {
        return MvccStore.open(
                engine, MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());
    }

    private void write(String command) throws TextFormat.ParseException {
        var proposer = new Proposer(new RequestIds(1, 1), registry, proposal -> proposedCount++,
                clock, CallerIdentifier.UNKNOWN, new Proposer.Limits(() -> backlog, () -> 0, 1_000,
                        TimeUnit.SECONDS.toNanos(6), ProposalCheck.NONE));
        var context = new ServiceContext(
                proposer, CallerIdentifier.UNKNOWN, null, pool, store::view, null, null);
        ReservedWrite.propose(context, onThisThread(),
                TextFormat.parse(command, InternalRaftRequest.class).toBuilder(),
                ResponseSizeEstimator.NO_ROWS, PendingProposal.Waiter.NONE);
    }

    private static CallContext onThisThread() {
        ClientCall call = ClientCall.unlimited();
        return (CallContext) Proxy.newProxyInstance(CallContext.class.getClassLoader(),
                new Class<?>[] {CallContext.class}, (proxy, method, arguments) ->
                        method.getName().equals("loop") ? (Executor) Runnable::run
                                : method.invoke(call, arguments));
    }

    private void assertProposedAfter(String keys) {
        assertEquals(keys.isEmpty() ? 1 : 0, proposedCount);
        readTasks.forEach(Runnable::run);
        assertEquals(keys, String.join("", fetched));
        assertEquals(1, proposedCount);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            put { key: '1' }                                                | ""
            put { key: '1' prev_kv: true }                                  | 1
            put { key: '1' ignore_value: true }                             | 1
            put { key: 'new' prev_kv: true }                                | ""
            delete_range { key: '1' range_end: '3' }                        | ""
            delete_range { key: '1' range_end: '3' prev_kv: true }          | 12
            delete_range { key: '3' range_end: '1' prev_kv: true }          | ""
            """)
    void aWriteFetchesWhatItReads(String command, String keys) throws Exception {
        write(command);
        assertProposedAfter(keys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            key: '1' limit: 9                               | 1
            key: '1' range_end: '9' limit: 2                | 12
            key: '1' range_end: '9' revision: 4             | 12
            key: '1' range_end: '9' keys_only: true         | ""
            key: '1' range_end: '9' count_only: true        | ""
            key: '1' range_end: '9' sort_order: DESCEND     | ""
            key: '1' range_end: '9' min_mod_revision: 1     | ""
            """)
    void aRangeInATransactionFetchesItsRows(String range, String keys) throws Exception {
        write("txn { success { request_range { " + range + " } } }");
        assertProposedAfter(keys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            key: '0' target: MOD mod_revision: 2            | 1
            key: '0' target: MOD mod_revision: 9            | 2
            key: '0' target: VALUE                          | 012
            key: '0' target: LEASE                          | 012
            key: '0' range_end: '9' target: MOD             | 12
            """)
    void aTransactionFollowsTheBranchThatTheIndexPredicts(String compare, String keys)
            throws Exception {
        write("txn { compare { " + compare + " } success { request_range { key: '1' } }"
                + " failure { request_txn { success { request_range { key: '2' } } } } }");
        assertProposedAfter(keys);
    }

    @Test
    void aSuccessfulUpdateByKubernetesFetchesNothing() throws Exception {
        write("txn { compare { key: '0' target: MOD mod_revision: 2 }"
                + " success { request_put { key: '0' } } failure { request_range { key: '0' } } }");
        assertProposedAfter("");
    }

    @Test
    void aWarmValueNeedsNoStep() throws Exception {
        write("put { key: '1' prev_kv: true }");
        assertProposedAfter("1");
        write("put { key: '1' prev_kv: true }");
        assertEquals(2, proposedCount);
    }

    @Test
    void nothingIsFetchedWithoutPermission() throws Exception {
        WriteTxn txn = store.begin(6, 1);
        txn.userEdits().addUser(AuthUserAddRequest.newBuilder().setName("root").build());
        txn.userEdits().grantRole("root", "root");
        txn.userEdits().enable();
        txn.end();
        store.publish();
        write("put { key: '1' prev_kv: true }");
        assertProposedWithoutValues();
    }

    @Test
    void nothingIsFetchedBeyondTheBudgetForResponses() throws Exception {
        var budget = new MemoryBudget(25_000);
        pool = new ReadPool(readTasks::add, budget);
        write("delete_range { key: '0' range_end: '9' prev_kv: true }");
        assertProposedWithoutValues();
        assertEquals(0, budget.usedBytes());
    }

    @Test
    void aWriteDoesNotWaitForTheMemoryOfOtherResponses() throws Exception {
        var budget = new MemoryBudget(1 << 20);
        budget.take(2 << 20);
        pool = new ReadPool(readTasks::add, budget);
        write("put { key: '1' ignore_value: true }");
        assertProposedWithoutValues();
    }

    @Test
    void aWriteGoesOnWithoutItsValuesAfterAThirdOfItsTime() throws Exception {
        write("put { key: '1' prev_kv: true }");
        assertEquals(1, registry.size(), "its timeout runs");

        timers.get(2_000L).run();

        assertEquals(1, proposedCount);
        assertProposedWithoutValues();
    }

    @Test
    void nothingIsFetchedForARefusedWrite() {
        backlog = Long.MAX_VALUE;

        assertThrows(KvException.class, () -> write("put { key: '1' prev_kv: true }"));

        assertEquals(List.of(), readTasks);
    }

    private void assertProposedWithoutValues() {
        readTasks.forEach(Runnable::run);
        assertEquals(List.of(), fetched);
        assertEquals(1, proposedCount);
    }
}
