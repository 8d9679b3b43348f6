package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import kv.store.range.RangeResult;

/// The history of a store with one key, whose value names the revision of its put. So a reader can
/// check any result without knowing how far the writer is.
final class History {

    static final ByteString KEY = ByteString.copyFromUtf8("key");

    /// Too large for the smallest value cache, so a committed value is read from the engine.
    private static final int VALUE_BYTES = 1100;

    private History() {
    }

    /// Options with little memory, with which each entry goes to the engine at once.
    static MvccOptions options() {
        return MvccOptions.defaults(new MemberMemory(new MemoryPlan(256 << 20, 128 << 20, 2)))
                .withValueCacheBytes(0).withBatches(0, 1, 1);
    }

    /// An engine with the puts from revision 2 to `lastRevision`, one in each log entry.
    static HeapState storedUpTo(long lastRevision) {
        var engine = new HeapEngine(HeapState.EMPTY);
        MvccStore store = MvccStore.open(engine, options(), Headers.REVISION_ONLY);
        for (long revision = 2; revision <= lastRevision; revision++) {
            WriteTxn txn = store.begin(revision - 1, 1);
            txn.put(put(revision).getPut());
            txn.end();
        }
        store.seal();
        store.committer().finishBatches(() -> Long.MAX_VALUE);
        return engine.state();
    }

    static InternalRaftRequest.Builder put(long revision) {
        return InternalRaftRequest.newBuilder()
                .setPut(PutRequest.newBuilder().setKey(KEY).setValue(valueAt(revision)));
    }

    static InternalRaftRequest.Builder compaction(long revision) {
        return InternalRaftRequest.newBuilder()
                .setCompaction(CompactionRequest.newBuilder().setRevision(revision));
    }

    /// @param revision 0 for the newest revision
    static RangeRequest get(long revision) {
        return RangeRequest.newBuilder().setKey(KEY).setRevision(revision).build();
    }

    static void assertValueAt(long revision, RangeResult result) {
        assertEquals(1, result.kvs().size(), "keys at revision " + revision);
        assertValueAt(revision, RangeResult.message(result.kvs().getFirst()));
    }

    static void assertValueAt(long revision, KeyValue pair) {
        assertEquals(revision, pair.getModRevision(), "revision of the value");
        assertEquals(valueAt(revision), pair.getValue());
    }

    private static ByteString valueAt(long revision) {
        return ByteString.copyFromUtf8(revision + " ".repeat(VALUE_BYTES));
    }
}
