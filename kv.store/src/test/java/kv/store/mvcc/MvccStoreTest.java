package kv.store.mvcc;

import static kv.store.range.ReadBudget.UNLIMITED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortOrder;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.store.memory.MemoryShare;
import kv.store.range.InconsistentStore;
import kv.store.range.RangeChunks;
import kv.store.range.RangeParts;
import kv.store.range.RangeResult;
import kv.store.range.RangeSize;
import kv.store.range.ReadBudget;
import kv.store.rows.PendingBatches.SealLimits;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MetaRows;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class MvccStoreTest {

    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("\0")).setRangeEnd(ByteString.copyFromUtf8("\0"))
            .build();

    private final LiveStore live = new LiveStore(new MvccOptions(2, 1 << 16, 4_000,
            new SealLimits(TimeUnit.MILLISECONDS.toNanos(100), 1_000, 1 << 20), 5, 1 << 16));

    private void put(String key, String value) {
        PutRequest request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value)).build();
        live.apply(txn -> txn.put(request));
    }

    private void delete(String key) {
        live.apply(txn -> txn.deleteRange(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key)).build()));
    }

    @Test
    void deletesManyKeysInOneRevisionAndReturnsEachOnce() {
        List<String> keys = IntStream.range(1000, 1512).mapToObj(n -> "k" + n).toList();
        keys.forEach(key -> put(key, "v"));
        put("l", "stays");
        DeleteRangeResponse[] deleted = new DeleteRangeResponse[1];
        live.apply(txn -> deleted[0] = txn.deleteRange(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l"))
                .setPrevKv(true).build()));
        assertEquals(keys.size(), deleted[0].getDeleted());
        assertEquals(keys.size() + 3, deleted[0].getHeader().getRevision());
        assertEquals(keys, deleted[0].getPrevKvsList().stream()
                .map(pair -> pair.getKey().toStringUtf8()).toList());
    }

    private int rows(long upToMain) {
        live.settle();
        try (StateSnapshot snapshot = live.snapshot()) {
            int[] rows = new int[1];
            snapshot.rows().scan(Table.KEY, new byte[0],
                    kv.store.schema.RevisionKey.of(upToMain + 1, 0), (key, value) -> {
                        rows[0]++;
                        return true;
                    });
            return rows[0];
        }
    }

    @Test
    void startsAtRevisionOne() {
        assertEquals(1, live.view().revision());
        assertEquals(-1, live.view().compactRevision());
        assertEquals(0, live.view().appliedIndex());
    }

    /// If reads did not end, a stop would have to wait for ranges and hashes of millions of keys.
    @Test
    void longReadsEndWhenTheMemberStops() {
        put("a", "1");
        live.settle();
        try (StateSnapshot snapshot = live.snapshot()) {
            live.store().stopReads();
            assertThrows(KvException.class, () -> live.view().range(ALL));
            assertThrows(KvException.class, () -> snapshot.hashKv(0));
            assertThrows(KvException.class, snapshot::hash);
        }
    }

    @Test
    void estimatesTheSizeOfReads() {
        PutRequest value = PutRequest.newBuilder().setValue(ByteString.copyFromUtf8("1")).build();
        live.apply(txn -> {
            for (int i = 0; i <= 10_000; i++) {
                txn.put(value.toBuilder().setKey(ByteString.copyFromUtf8("k" + i)).build());
            }
            return null;
        });
        RangeRequest page = ALL.toBuilder().setLimit(500).build();
        assertEquals(RangeSize.HUGE, live.view().size(ALL));
        assertEquals(RangeSize.LARGE, live.view().size(page));
        assertEquals(RangeSize.SMALL, live.view().size(page.toBuilder().setLimit(5).build()));
        assertEquals(RangeSize.HUGE, live.view().size(page.toBuilder().setRevision(2).build()));
        assertEquals(RangeSize.HUGE, live.view().size(TxnRequest.newBuilder().addSuccess(
                RequestOp.newBuilder().setRequestRange(ALL)).build()));
    }

    @Test
    void aViewNeverChanges() {
        put("a", "1");
        ReadView before = live.view();
        put("a", "2");
        put("b", "1");
        delete("a");
        assertEquals(1, before.range(ALL).count());
        assertEquals("1", before.range(ALL).toBuilder().getKvs(0).getValue().toStringUtf8());
        assertEquals(1, live.view().keyCount());
    }

    @Test
    void aStreamedResponseIsShorterIfValuesAreLarger() {
        for (int i = 0; i < 150; i++) {
            put("a" + (1000 + i), "v");
        }
        for (int i = 0; i < 150; i++) {
            put("b" + (1000 + i), "x".repeat(500));
        }
        RangeChunks chunks = live.view().rangeStream(ALL, 1_000);
        List<ByteString> keys = new ArrayList<>();
        while (!chunks.done()) {
            RangeResult piece = chunks.next(Long.MAX_VALUE, UNLIMITED);
            assertTrue(piece.kvs().stream().mapToInt(Slice::length).sum() < 5_000);
            piece.toBuilder().getKvsList().forEach(kv -> keys.add(kv.getKey()));
        }
        assertEquals(live.view().range(ALL).toBuilder().getKvsList().stream()
                .map(KeyValue::getKey).toList(), keys);
    }

    @Test
    void aStreamedResponseIsCompleteIfEveryChunkEndsEarlyForLackOfRoom() {
        IntStream.range(0, 100).forEach(i -> put("k" + i, "v"));
        RangeChunks chunks = live.view().rangeStream(ALL, 1_000);
        for (int i = 0; i < 100; i++) {
            assertEquals(1, chunks.next(1, UNLIMITED).kvs().size());
        }
        assertTrue(chunks.done());
    }

    @Test
    void aStreamedResponseThatExceedsTheCacheIsNotCopiedIntoIt() {
        MvccOptions options = MvccOptions.defaults().withValueCacheBytes(1 << 16);
        LiveStore cold = new LiveStore(options);
        IntStream.range(0, 200).forEach(i -> cold.apply(txn -> txn.put(PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k" + i))
                .setValue(ByteString.copyFrom(new byte[500])).build())));
        cold.settle();
        cold.crash();
        long before = options.memory().usedBytes(MemoryShare.VALUE_CACHE);
        cold.view().rangeStream(ALL, 10_000).next(Long.MAX_VALUE, UNLIMITED);
        assertEquals(before, options.memory().usedBytes(MemoryShare.VALUE_CACHE));
        cold.view().rangeStream(ALL.toBuilder().setLimit(5).build(), 10_000)
                .next(Long.MAX_VALUE, UNLIMITED);
        assertTrue(options.memory().usedBytes(MemoryShare.VALUE_CACHE) > before);
    }

    @Test
    void aStreamedPieceHasAtLeastOneRowWhateverTheRequestLimit() {
        put("a", "1");
        put("b", "2");
        RangeChunks chunks = live.view().rangeStream(ALL, 0);
        assertEquals(1, chunks.next(Long.MAX_VALUE, UNLIMITED).kvs().size());
        assertEquals(1, chunks.next(Long.MAX_VALUE, UNLIMITED).kvs().size());
        assertTrue(chunks.done());
    }

    /// Neither a compaction nor new values may change the response to a deletion.
    @Test
    void readsManyPreviousPairsAfterTheDeletion() {
        put("a", "x".repeat(1 << 20));
        put("b", "y");
        DeleteRangeRequest all = DeleteRangeRequest.newBuilder().setKey(ALL.getKey())
                .setRangeEnd(ALL.getRangeEnd()).setPrevKv(true).build();
        var deletion = (WriteTxn.LargeDeletion) live.apply(txn -> txn.delete(all));
        put("a", "new");
        live.apply(txn -> txn.compact(5));
        live.settle();
        assertFalse(live.store().compactions().isDone());
        RangeParts pairs = live.view().parts(ALL, deletion.before().revision());
        deletion.before().close();
        live.settle();
        assertEquals(2, deletion.response().getDeleted());
        assertEquals(1 << 20,
                RangeResult.message(pairs.rows(9, UNLIMITED).getFirst()).getValue().size());
        assertEquals("y",
                RangeResult.message(pairs.rows(9, UNLIMITED).getFirst()).getValue().toStringUtf8());
        pairs.close();
        live.settle();
        assertTrue(live.store().compactions().isDone());
    }

    @Test
    void refusesASingleChunkThatIsTooLarge() {
        for (int i = 0; i < 10; i++) {
            put("k" + i, "x".repeat(200_000));
        }
        RangeChunks chunks = live.view().rangeStream(ALL.toBuilder().setLimit(-1).build(), 1_000);
        ReadBudget budget = ReadBudget.of(new MemoryBudget(1 << 20));
        assertEquals(StatusCode.RESOURCE_EXHAUSTED, assertThrows(KvException.class,
                () -> chunks.next(Long.MAX_VALUE, budget)).status());
    }

    @Test
    void readsLongKeysOneByOneAndNotOnTheEventLoop() {
        for (int i = 0; i < 3; i++) {
            put("k".repeat(100_000) + i, "");
        }
        RangeRequest keys = ALL.toBuilder().setKeysOnly(true).build();
        assertEquals(Optional.empty(), live.view().rangeInline(keys));
        assertEquals(1, live.view().rangeStream(keys, 1 << 20).next(9, UNLIMITED).kvs().size());
    }

    /// So many bytes are not sorted in memory at once.
    @Test
    void sortsLargeValuesWithEqualOnesInKeyOrder() {
        for (int i = 0; i < 12; i++) {
            put("k" + (char) ('a' + i), "x".repeat(1 << 20) + i % 3);
        }
        RangeRequest byValue = ALL.toBuilder().setSortTarget(SortTarget.VALUE).build();
        assertEquals("ka kd kg kj kb ke kh kk kc kf ki kl", keys(byValue));
        RangeRequest descending = byValue.toBuilder().setSortOrder(SortOrder.DESCEND).build();
        assertEquals("kc kf ki kl kb ke kh kk ka kd kg kj", keys(descending));
        assertEquals("kc kf ki kl kb", keys(descending.toBuilder().setLimit(5).build()));
    }

    private String keys(RangeRequest request) {
        return live.view().range(request).toBuilder().getKvsList().stream()
                .map(kv -> kv.getKey().toStringUtf8()).collect(Collectors.joining(" "));
    }

    @Test
    void aRefusedEntryIsAppliedAndChangesNothing() {
        PutRequest leased = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"))
                .setLease(9).build();
        KvException refusal = assertThrows(KvException.class,
                () -> live.apply(txn -> txn.put(leased)));
        assertEquals(Optional.of(ErrorCode.LEASE_NOT_FOUND), refusal.code());
        assertEquals(1, live.view().appliedIndex());
        assertEquals(1, live.view().revision());
    }

    /// Only the member that proposed an entry needs the rows for the response. If the other members
    /// read them too, or a member that replays its log, the rows could exceed the heap at every
    /// start.
    @Test
    void readsNothingForAResponseThatIsNotNeeded() {
        put("a", "1");
        TxnRequest.Builder request = TxnRequest.newBuilder();
        request.addSuccessBuilder().setRequestRange(ALL);
        request.addSuccessBuilder().getRequestDeleteRangeBuilder()
                .setKey(ByteString.copyFromUtf8("a")).setPrevKv(true);
        put("b", "1");
        request.addSuccessBuilder().getRequestPutBuilder()
                .setKey(ByteString.copyFromUtf8("b")).setPrevKv(true);
        TxnResponse answer = live.apply(txn -> {
            txn.responseNotNeeded();
            return txn.txn(request.build());
        });
        assertEquals(0, answer.getResponses(0).getResponseRange().getKvsCount());
        assertEquals(0, answer.getResponses(1).getResponseDeleteRange().getPrevKvsCount());
        assertFalse(answer.getResponses(2).getResponsePut().hasPrevKv());
        assertEquals(1, live.view().keyCount());
    }

    /// The limit for responses depends on a member's memory, so it must not decide what an entry
    /// changes.
    @Test
    void appliesARequestWhoseResponseIsTooLarge() {
        long limitMb = Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 4) >> 20;
        put("a", "x".repeat(1 << 20));
        put("b", "1");
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (int i = 0; i <= limitMb; i++) {
            request.addSuccessBuilder().setRequestRange(ALL);
        }
        request.addSuccessBuilder().getRequestDeleteRangeBuilder()
                .setKey(ByteString.copyFromUtf8("b")).setPrevKv(true);
        Optional<KvException> refusal = live.apply(txn -> {
            txn.txn(request.build());
            return txn.responseTooLarge();
        });
        assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.orElseThrow().status());
        assertEquals(1, live.view().keyCount());
        assertEquals(Optional.empty(), live.apply(txn -> {
            txn.range(ALL);
            return txn.responseTooLarge();
        }));
    }

    /// etcd panics on this transaction, because its check looks at the state before the
    /// transaction.
    @Test
    void rejectsKeepingTheValueOfADeletedKey() {
        put("a", "1");
        TxnRequest.Builder request = TxnRequest.newBuilder();
        request.addSuccessBuilder().getRequestDeleteRangeBuilder()
                .setKey(ByteString.copyFromUtf8("a")).setRangeEnd(ByteString.copyFromUtf8("\0"));
        request.addSuccessBuilder().getRequestPutBuilder()
                .setKey(ByteString.copyFromUtf8("a")).setIgnoreValue(true);
        KvException refusal = assertThrows(KvException.class,
                () -> live.apply(txn -> txn.txn(request.build())));
        assertEquals(Optional.of(ErrorCode.KEY_NOT_FOUND), refusal.code());
        assertEquals(1, live.view().range(ALL).count());
    }

    @Nested
    class Engine {

        @Test
        void commitsABatchWhenItIsDue() {
            put("a", "1");
            assertFalse(live.store().sealIfDue(1));
            assertFalse(live.store().sealIfDue(TimeUnit.MILLISECONDS.toNanos(99)));
            assertTrue(live.store().sealIfDue(TimeUnit.MILLISECONDS.toNanos(102)));
            assertFalse(live.store().sealIfDue(TimeUnit.MILLISECONDS.toNanos(300)));
        }

        @Test
        void blocksApplyWhenTwoBatchesWait() {
            put("a", "1");
            live.store().seal();
            assertFalse(live.store().backlogged());
            put("a", "2");
            live.store().seal();
            assertTrue(live.store().backlogged());
            live.engineTurn();
            assertFalse(live.store().backlogged());
        }

        @Test
        void isNearlyFullOnlyWhenTwoBatchesWaitAndHalfOfTheThirdIsUsed() {
            for (String value : List.of("1", "2")) {
                put("a", value);
                live.store().seal();
            }
            assertFalse(live.store().nearlyFull());
            WriteTxn txn = live.store().begin(3, 1);
            txn.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"))
                    .setValue(ByteString.copyFrom(new byte[600_000])).build());
            txn.end();
            live.store().sealIfDue(1);
            assertTrue(live.store().nearlyFull());
            live.engineTurn();
            assertFalse(live.store().nearlyFull());
        }

        @Test
        void neverGetsAheadOfTheLog() {
            put("a", "1");
            live.store().seal();
            assertThrows(InconsistentStore.class, () -> live.store().committer().doWork(() -> 0));
        }

        @Test
        void commitsPositionAndSmallTablesTogether() {
            live.apply(txn -> {
                txn.putRow(Table.CLUSTER, new byte[] {1}, new byte[] {2});
                txn.confState(new ConfStateRow(
                        List.of(7L), List.of(), List.of(), List.of(), false));
                return null;
            });
            live.settle();
            try (StateSnapshot snapshot = live.snapshot()) {
                assertEquals(2, snapshot.rows().get(Table.CLUSTER, new byte[] {1})[0]);
                assertEquals(1, MetaRows.number(snapshot.rows().get(Table.META,
                        MetaRows.key(MetaRows.CONSISTENT_INDEX)), 0));
            }
            live.crash();
            assertEquals(List.of(7L), live.store().confState().orElseThrow().voters());
            assertEquals(1, live.store().appliedIndex());
        }

        @Test
        void snapshotsContainExactlyTheirView() {
            put("a", "1");
            live.store().orderSnapshot(snapshot -> {
                assertEquals(2, snapshot.position().revision());
                assertEquals(1, snapshot.rows().point().consistentIndex());
                snapshot.close();
            });
            put("a", "2");
            live.store().seal();
            while (live.engineTurn() > 0) {
                assertFalse(live.store().backlogged());
            }
        }
    }

    @Nested
    class Compaction {

        Compaction() {
            for (int i = 0; i < 20; i++) {
                put("a", "" + i);
                put("b" + i, "" + i);
            }
        }

        @Test
        void keepsTheNewestRevisionOfEachKey() {
            live.apply(txn -> txn.compact(41));
            assertEquals(21, rows(41));
            assertTrue(live.store().compactions().isDone());
        }

        @Test
        void takesLogicalEffectAtOnce() {
            live.apply(txn -> txn.compact(41));
            RangeRequest old = ALL.toBuilder().setRevision(40).build();
            assertThrows(KvException.class, () -> live.view().range(old));
            assertFalse(live.store().compactions().isDone());
        }

        @Test
        void waitsForReadersBelowIt() {
            StateSnapshot reader = live.snapshot();
            live.apply(txn -> txn.compact(41));
            live.settle();
            assertFalse(live.store().compactions().isDone());
            reader.close();
            live.settle();
            assertTrue(live.store().compactions().isDone());
        }

        @Test
        void progressesWhileBatchesAreWaiting() {
            live.apply(txn -> txn.compact(41));
            live.store().seal();
            live.engineTurn();
            while (live.store().compactSlice()) {
                live.store().publish();
            }
            int turns = 0;
            while (!live.store().compactions().isDone()) {
                while (!live.store().backlogged()) {
                    put("busy", "v");
                    live.store().seal();
                }
                live.engineTurn();
                live.store().compactSlice();
                assertTrue(++turns < 200, "the compaction gets no turn");
            }
        }

        @Test
        void continuesAfterARestart() {
            live.apply(txn -> txn.compact(41));
            live.store().seal();
            while (live.store().compactSlice()) {
                live.store().publish();
            }
            put("last", "v");
            live.store().seal();
            live.store().committer().finishBatches(() -> Long.MAX_VALUE);
            assertFalse(live.store().compactions().isDone());
            live.crash();
            assertEquals(live.view().appliedIndex(), live.store().appliedIndex());
            live.settle();
            assertTrue(live.store().compactions().isDone());
        }

        @Test
        void continuesAfterACrash() {
            live.apply(txn -> txn.compact(41));
            live.store().seal();
            while (live.store().compactSlice()) {
                live.engineTurn();
                if (live.engineTurn() > 0) {
                    break;
                }
            }
            live.engineTurn();
            live.crash();
            assertFalse(live.store().compactions().isDone());
            assertEquals(41, live.view().compactRevision());
            assertEquals(21, rows(41));
            assertTrue(live.store().compactions().isDone());
        }

        @Test
        void keepsTheRevisionWhenNothingIsLeft() {
            live.apply(txn -> txn.deleteRange(DeleteRangeRequest.newBuilder()
                    .setKey(ALL.getKey()).setRangeEnd(ALL.getRangeEnd()).build()));
            put("z", "1");
            delete("z");
            live.apply(txn -> txn.compact(44));
            live.settle();
            live.crash();
            assertEquals(44, live.view().revision());
        }

        @Test
        void continuesOldViewsWithTheNewestState() {
            ReadView stale = live.view();
            put("a", "new");
            live.apply(txn -> txn.compact(42));
            live.settle();
            RangeResult result = stale.range(ALL);
            assertEquals("new", result.toBuilder().getKvs(0).getValue().toStringUtf8());
            assertTrue(stale.rangeInline(ALL).isEmpty());
            assertThrows(KvException.class,
                    () -> stale.range(ALL.toBuilder().setRevision(30).build()));
        }
    }

    @Nested
    class Leases {

        private final PutRequest leased = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a")).setLease(7).build();

        Leases() {
            live.apply(txn -> txn.leaseGrant(7, 60));
            live.apply(txn -> txn.put(leased));
        }

        @Test
        void keepTheirKeysAcrossARestart() {
            live.settle();
            live.crash();
            assertEquals(1, live.store().lessor().keys(7).size());
            assertEquals(60, live.store().lessor().require(7).grantedTtlSeconds());
        }

        @Test
        void deleteTheirKeysInOneRevision() {
            live.apply(txn -> txn.put(leased.toBuilder()
                    .setKey(ByteString.copyFromUtf8("b")).build()));
            live.apply(txn -> txn.leaseRevoke(7));
            assertEquals(4, live.view().revision());
            assertEquals(0, live.view().keyCount());
        }

        @Test
        void keepKeysThatWereDetached() {
            put("a", "without");
            live.apply(txn -> txn.leaseRevoke(7));
            assertEquals(3, live.view().revision());
            assertEquals(1, live.view().keyCount());
        }
    }
}
