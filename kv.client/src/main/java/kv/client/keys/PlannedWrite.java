package kv.client.keys;

import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Commits a transaction that was planned from earlier reads of keys and leases. Stateless.
public final class PlannedWrite {
    private PlannedWrite() {
    }

    /// Returns false if a key has changed or a lease has ended since the transaction was planned.
    public static boolean commit(KeySpace keys, TxnRequest request) {
        try {
            return keys.txn(request).getSucceeded();
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.LEASE_NOT_FOUND))) {
                return false;
            }
            throw refusal;
        }
    }
}
