package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.index.IndexRoot;
import kv.store.lease.Lessor;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.range.ReadBudget;
import org.junit.jupiter.api.Test;

/// Tests that a store whose data exceeds its share of the heap can recover without additional heap.
class StoredDataMemoryTest {

    private static final int KEYS = 2_000;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).setLimit(1).build();

    private final Member behind = new Member(KEYS);

    private static final class Member {

        final HeapEngine engine = new HeapEngine(HeapState.EMPTY);
        final MvccStore store = MvccStore.open(engine,
                MvccOptions.defaults(new MemberMemory(new MemoryPlan(1 << 28, 1 << 16, 1)))
                        .withValueCacheBytes(1 << 16), Headers.REVISION_ONLY);

        Member(int keys) {
            for (int key = 0; key < keys; key++) {
                PutRequest put = PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key" + key)).build();
                apply(txn -> txn.put(put));
            }
        }

        void apply(Consumer<WriteTxn> entry) {
            WriteTxn txn = store.begin(store.appliedIndex() + 1, 1);
            entry.accept(txn);
            txn.end();
            store.publish();
            store.seal();
            store.committer().finishBatches(() -> Long.MAX_VALUE);
        }
    }

    /// Installs a snapshot with twice the keys, and runs a check while its index is built.
    private void install(Runnable meanwhile) {
        StorageEngine engine = new Member(2 * KEYS).engine;
        AtomicReference<Runnable> atScan = new AtomicReference<>(() -> { });
        MvccStore.Prepared prepared = behind.store.prepare((StorageEngine) Proxy.newProxyInstance(
                StorageEngine.class.getClassLoader(), new Class<?>[] {StorageEngine.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("scanBriefly")) {
                        atScan.getAndSet(() -> { }).run();
                    }
                    return method.invoke(engine, arguments);
                }), behind.store.secondIndex());
        assertEquals(KEYS, behind.store.view().range(ALL).count());
        atScan.set(meanwhile);
        behind.store.replaceBy(prepared);
        assertFalse(atScan.get() == meanwhile, "the index was built beside the old one");
    }

    @Test
    void dropsItsIndexBeforeItBuildsThatOfASnapshot() {
        behind.apply(txn -> txn.compact(KEYS));
        List<StateSnapshot> sent = new ArrayList<>();
        behind.store.orderSnapshot(sent::add);
        behind.store.committer().finishBatches(() -> Long.MAX_VALUE);
        WeakReference<IndexRoot> old = new WeakReference<>(behind.store.view().reads().index());
        install(() -> {
            System.gc();
            assertNull(old.get());
            assertThrows(KvException.class, () -> sent.getFirst().hashKv(0));
        });
        assertEquals(2 * KEYS, behind.store.view().range(ALL).count());
    }

    @Test
    void letsReadsWaitForTheIndexOfASnapshot() {
        List<CompletableFuture<Long>> counts = new ArrayList<>();
        install(() -> {
            ReadView view = behind.store.view();
            assertTrue(view.rangeInline(ALL).isEmpty());
            counts.add(waiting(() -> view.range(ALL).count()));
            counts.add(waiting(() -> view.rangeStream(ALL, 1 << 20)
                    .next(1 << 20, ReadBudget.UNLIMITED).count()));
        });
        counts.forEach(count -> assertEquals(2 * KEYS, count.join()));
    }

    @Test
    void refusesToListTheKeysOfALeaseUntilItHasTheIndexOfASnapshot() {
        behind.apply(txn -> {
            txn.leaseGrant(1, 60);
            txn.put(PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key0")).setLease(1).build());
        });
        Lessor lessor = behind.store.view().lessor();
        assertEquals(1, lessor.keys(1).size());

        install(() -> assertEquals(StatusCode.UNAVAILABLE,
                assertThrows(KvException.class, () -> lessor.keys(1)).status()));
        assertEquals(List.of(), lessor.keys(1), "the snapshot has no lease");
    }

    /// Starts a read, and returns when its thread waits.
    private static CompletableFuture<Long> waiting(LongSupplier read) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        Thread reader = Thread.ofPlatform().daemon()
                .start(() -> result.completeAsync(read::getAsLong, Runnable::run));
        while (reader.getState() != Thread.State.WAITING) {
            assertFalse(result.isDone(), "the read has not waited");
            Thread.yield();
        }
        return result;
    }

    @Test
    void keepsItsIndexIfASnapshotIsInvalid() {
        HeapEngine invalid = new HeapEngine(HeapState.EMPTY);
        StorageEngine engine = (StorageEngine) Proxy.newProxyInstance(
                StorageEngine.class.getClassLoader(), new Class<?>[] {StorageEngine.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("scanBriefly") && arguments[0] == Table.LEASE) {
                        ((StorageEngine.BriefVisitor) arguments[3])
                                .row(new byte[3], 3, new byte[] {-1}, 1);
                    }
                    return method.invoke(invalid, arguments);
                });
        assertThrows(UncheckedIOException.class,
                () -> behind.store.prepare(engine, behind.store.secondIndex()));
        assertEquals(KEYS, behind.store.view().range(ALL).count());
    }

    /// Members compare this hash, and earlier releases had the tombstones in their index.
    @Test
    void hashesACompactionThatKeepsOnlyTombstonesAsBefore() {
        MvccStore store = behind.store;
        behind.apply(txn -> txn.compact(KEYS));
        behind.apply(txn -> txn.deleteRange(
                DeleteRangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build()));
        finishCompaction();
        behind.apply(txn -> txn.compact(KEYS + 2));
        finishCompaction();
        assertEquals(235759058, store.committer().hashes().find(KEYS + 2).orElseThrow().hash());
    }

    private void finishCompaction() {
        while (!behind.store.compactions().isDone()) {
            behind.store.compactSlice();
            behind.store.committer().doWork(() -> Long.MAX_VALUE);
        }
    }

    @Test
    void compactsFirstAndCountsTheHistoryUntilItHasLeftTheEngine() {
        MvccStore store = behind.store;
        behind.apply(txn -> txn.deleteRange(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key1")).setRangeEnd(ZERO).build()));
        behind.apply(txn -> txn.put(PutRequest.newBuilder().setKey(ZERO).build()));
        behind.apply(txn -> txn.compact(store.view().revision()));
        long needed = store.footprint().worstCaseBytes();
        assertFalse(store.compactionFirst());
        store.hurryCompactionsWhile(() -> true);
        assertTrue(store.compactionFirst() && store.compactSlice());
        while (store.compactSlice()) {
            assertEquals(needed, store.footprint().worstCaseBytes());
        }
        assertTrue(store.compactionFirst());
        finishCompaction();
        assertFalse(store.compactionFirst());
        assertTrue(store.footprint().worstCaseBytes() < needed / 10);
    }
}
