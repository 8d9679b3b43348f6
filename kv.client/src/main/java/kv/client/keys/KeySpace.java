package kv.client.keys;

import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.KvService;
import kv.client.call.Caller;

/// The keys of a cluster, as the user of a shell or console may read and change them. The methods
/// block, and throw a [kv.api.KvException] if the server refuses.
public interface KeySpace {

    /// Reads keys.
    RangeResponse range(RangeRequest request);

    /// Runs a transaction.
    TxnResponse txn(TxnRequest request);

    /// Returns a view whose calls fail with `RESOURCE_EXHAUSTED` instead of receiving a larger
    /// response. [BoundedReads] uses it. A key space that wraps another must pass it on.
    default KeySpace withMaxResponseBytes(int bytes) {
        return this;
    }

    /// Creates the keys that a caller reaches.
    static KeySpace of(Caller caller) {
        return new KeySpace() {
            @Override
            public RangeResponse range(RangeRequest request) {
                return caller.ask(KvService.class, KvService::range, request);
            }

            @Override
            public TxnResponse txn(TxnRequest request) {
                return caller.ask(KvService.class, KvService::txn, request);
            }

            @Override
            public KeySpace withMaxResponseBytes(int bytes) {
                return of(new Caller(caller.services(),
                        () -> caller.context().get().withMaxResponseBytes(bytes)));
            }
        };
    }
}
