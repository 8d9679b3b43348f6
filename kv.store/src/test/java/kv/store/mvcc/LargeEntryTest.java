package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.engine.SnapshotSizeEstimate;
import kv.store.memory.MemoryShare;
import kv.store.quota.QuotaCounter;
import kv.store.range.Interval;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What readers see, and what is in memory, in the middle of an entry that fills many batches.
class LargeEntryTest {

    private static final int KEYS = 3_000;
    private static final int BATCH_BYTES = 16_000;
    private static final long LEASE = 7;
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(text("k")).setRangeEnd(text("l")).build();
    private static final List<RangeRequest> READS = List.of(ALL,
            ALL.toBuilder().setLimit(3).build(), ALL.toBuilder().setCountOnly(true).build(),
            ALL.toBuilder().setRangeEnd(text("k0")).build(),
            ALL.toBuilder().setKey(key(0)).clearRangeEnd().build());

    private final MvccOptions options =
            MvccOptions.defaults().withValueCacheBytes(1 << 16).withBatchBytes(BATCH_BYTES);
    private final LiveStore live = new LiveStore(options);
    private int waitCount;

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static ByteString key(int number) {
        return text("k" + number);
    }

    @BeforeEach
    void fill() {
        live.apply(txn -> txn.leaseGrant(LEASE, 60));
        live.apply(txn -> putAll(txn, PutRequest.newBuilder().setValue(text("v")).setLease(LEASE)));
    }

    private static Object putAll(WriteTxn txn, PutRequest.Builder put) {
        for (int i = 0; i < KEYS; i++) {
            txn.put(put.setKey(key(i)).build());
        }
        return txn.range(ALL);
    }

    @Test
    void aDeletionIsAtomic() {
        applyObserved(txn -> txn.deleteRange(DeleteRangeRequest.newBuilder()
                .setKey(ALL.getKey()).setRangeEnd(ALL.getRangeEnd()).build()));
        assertEquals(0, live.view().range(READS.get(2)).count());
    }

    @Test
    void aRevocationIsAtomic() {
        applyObserved(txn -> txn.leaseRevoke(LEASE));
        assertEquals(0, live.view().keyCount());
        assertEquals(0, live.store().lessor().count());
    }

    @Test
    void anEntryReadsItsOwnRowsFromEarlierParts() {
        RangeResponse own = (RangeResponse) applyObserved(
                txn -> putAll(txn, PutRequest.newBuilder().setIgnoreValue(true)));
        assertEquals(KEYS, own.getKvsCount());
        assertEquals(3, own.getKvs(0).getModRevision());
        assertEquals(live.view().range(ALL).toBuilder().getKvsList(), own.getKvsList());
    }

    @Test
    void aDeletionCopiesFewLongKeysAtOnce() {
        StoreState state = EngineState.open(new HeapEngine(HeapState.EMPTY), Optional.empty(),
                options.withBatchBytes(1 << 30), Headers.REVISION_ONLY, null,
                new QuotaCounter()).keys();
        Changes changes = new Changes(state, new QuotaCounter(), new SnapshotSizeEstimate(-1, 1));
        changes.begin(1, 1, null);
        for (int i = 0; i < 5; i++) {
            changes.put(text("k".repeat(200_000) + i).toByteArray(), null, text(""), 0);
        }
        List<Integer> groups = new ArrayList<>();
        assertEquals(5, changes.delete(
                Interval.of(text("k"), text("l")), hits -> groups.add(hits.size())));
        assertEquals(List.of(2, 2, 1), groups);
    }

    private Object applyObserved(Function<WriteTxn, Object> entry) {
        ReadView first = live.view();
        List<Object> before = read(first);
        live.store().awaitEngineBy(condition -> {
            while (!condition.getAsBoolean()) {
                live.engineTurn();
            }
            assertEquals(before, read(live.view()));
            assertTrue(options.memory().usedBytes(MemoryShare.BATCHES) < 3 * BATCH_BYTES);
            if (waitCount++ > 0) {
                assertNotSame(first.reads().rows(), live.view().reads().rows());
            }
        });
        Object response = live.apply(entry);
        assertTrue(waitCount > 5, "parts: " + waitCount);
        assertEquals(before, read(first));
        return response;
    }

    private static List<Object> read(ReadView view) {
        List<Object> seen = new ArrayList<>(
                List.of(view.revision(), view.appliedIndex(), view.keyCount()));
        for (RangeRequest request : READS) {
            RangeResponse response = view.range(request).toBuilder().build();
            view.rangeInline(request).ifPresent(
                    inline -> assertEquals(response, inline.toBuilder().build()));
            seen.add(response);
        }
        return seen;
    }
}
