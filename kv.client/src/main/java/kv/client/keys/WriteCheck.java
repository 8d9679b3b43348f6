package kv.client.keys;

import java.util.List;
import java.util.function.Function;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;

/// Lets a dry run fail where the real run would be refused. Stateless.
public final class WriteCheck {

    private WriteCheck() {
    }

    /// Sends operations under a condition that never holds. Servers check the rights and the quota
    /// for all operations of a transaction, also for those that do not run.
    ///
    /// @param cluster runs a transaction
    /// @throws kv.api.KvException if the server would refuse the operations
    public static void run(List<RequestOp> operations, Function<TxnRequest, TxnResponse> cluster) {
        operations.stream().filter(one -> one.hasRequestPut() || one.hasRequestDeleteRange())
                .map(one -> one.hasRequestPut() ? one.getRequestPut().getKey()
                        : one.getRequestDeleteRange().getKey())
                .findFirst().ifPresent(key -> cluster.apply(TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder().setKey(key)
                                .setTarget(Compare.CompareTarget.MOD).setModRevision(-1))
                        .addAllSuccess(operations).build()));
    }
}
