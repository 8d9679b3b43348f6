package kv.member.service.concurrency;

import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.CallContext;

/// Checks a caller's permissions for a transaction, without running it. Any event loop.
@FunctionalInterface
public interface PermissionCheck {

    /// @throws kv.api.KvException if the caller may not make the request now
    void check(CallContext call, TxnRequest request);
}
