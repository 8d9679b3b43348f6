package kv.client.keys;

import java.util.Optional;
import java.util.OptionalLong;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;

/// Commits a transaction that was planned from earlier reads of keys and leases. Stateless.
public final class PlannedWrite {
    private PlannedWrite() {
    }

    /// Returns the revision of the write; empty if a key has changed or a lease has ended since the
    /// transaction was planned.
    public static OptionalLong commit(KeySpace keys, TxnRequest request) {
        try {
            TxnResponse response = keys.txn(request);
            return response.getSucceeded()
                    ? OptionalLong.of(response.getHeader().getRevision()) : OptionalLong.empty();
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.LEASE_NOT_FOUND))) {
                return OptionalLong.empty();
            }
            throw refusal;
        }
    }
}
