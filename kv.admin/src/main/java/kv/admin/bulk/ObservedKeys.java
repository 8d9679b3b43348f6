package kv.admin.bulk;

import com.google.protobuf.ByteString;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.client.keys.KeySpace;

/// Passes calls on to a cluster, and tells an observer of them.
record ObservedKeys(KeySpace keys, Observer observer) implements KeySpace {

    /// Called by the thread that makes the calls.
    interface Observer {

        /// Called before a put is sent. An exception prevents its whole transaction.
        default void onPut(ByteString key) {
        }

        /// @param wrote whether the call has created this revision
        default void onResponse(long revision, boolean wrote) {
        }
    }

    @Override
    public RangeResponse range(RangeRequest request) {
        RangeResponse response = keys.range(request);
        observer.onResponse(response.getHeader().getRevision(), false);
        return response;
    }

    @Override
    public TxnResponse txn(TxnRequest request) {
        request.getSuccessList().stream().filter(RequestOp::hasRequestPut)
                .forEach(put -> observer.onPut(put.getRequestPut().getKey()));
        TxnResponse response = keys.txn(request);
        observer.onResponse(response.getHeader().getRevision(), response.getSucceeded()
                && !request.getSuccessList().stream().allMatch(RequestOp::hasRequestRange));
        return response;
    }

    @Override
    public KeySpace withMaxResponseBytes(int bytes) {
        return new ObservedKeys(keys.withMaxResponseBytes(bytes), observer);
    }
}
