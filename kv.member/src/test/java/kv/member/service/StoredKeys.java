package kv.member.service;

import com.google.protobuf.ByteString;
import java.util.concurrent.Executor;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.member.call.CallerIdentifier;
import kv.member.consensus.command.Proposer;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;

/// A store with keys, for tests of services. It has no loops: the test applies entries itself.
final class StoredKeys {

    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), revision -> ResponseHeader.getDefaultInstance());

    /// Stores keys `0` to `count - 1` with the same value.
    StoredKeys(int count, int valueBytes) {
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        for (int i = 0; i < count; i++) {
            WriteTxn txn = store.begin(i + 1, 1);
            txn.put(PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(Integer.toString(i))).setValue(value).build());
            txn.end();
            store.seal();
            store.committer().doWork(() -> count);
        }
        store.publish();
    }

    /// Applies a deletion, and returns its result.
    Object delete(DeleteRangeRequest request) {
        WriteTxn txn = store.begin(store.appliedIndex() + 1, 1);
        Object result = txn.delete(request);
        txn.end();
        store.publish();
        return result;
    }

    /// Creates the context for services that read these keys.
    ///
    /// @param threads runs reads that must not run on the event loop
    ServiceContext context(Proposer proposer, Executor threads) {
        return context(proposer, new ReadPool(threads));
    }

    ServiceContext context(Proposer proposer, ReadPool pool) {
        return new ServiceContext(proposer, CallerIdentifier.UNKNOWN, null, pool, store::view,
                null, null);
    }
}
