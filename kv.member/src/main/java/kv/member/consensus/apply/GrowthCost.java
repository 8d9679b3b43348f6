package kv.member.consensus.apply;

import java.util.List;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Estimates how many bytes a command adds to the stored data, by etcd's formula. Stateless.
public final class GrowthCost {

    /// Estimated number of bytes that a lease grant adds.
    public static final long LEASE_GRANT = 64;

    private static final long PUT_OVERHEAD = 256;

    private GrowthCost() {
    }

    /// Estimates the bytes that a put adds.
    public static long of(PutRequest put) {
        return PUT_OVERHEAD + put.getKey().size() + put.getValue().size();
    }

    /// Estimates the bytes that a transaction's puts add, including those of nested transactions.
    /// Only one branch is executed, so the larger estimate of the two counts.
    public static long of(TxnRequest txn) {
        return Math.max(sum(txn.getSuccessList()), sum(txn.getFailureList()));
    }

    /// Whether a transaction has a put outside of its nested transactions.
    static boolean putsDirectly(TxnRequest txn) {
        return txn.getSuccessList().stream().anyMatch(RequestOp::hasRequestPut)
                || txn.getFailureList().stream().anyMatch(RequestOp::hasRequestPut);
    }

    private static long sum(List<RequestOp> operations) {
        long sum = 0;
        for (RequestOp operation : operations) {
            if (operation.hasRequestPut()) {
                sum += of(operation.getRequestPut());
            } else if (operation.hasRequestTxn()) {
                sum += of(operation.getRequestTxn());
            }
        }
        return sum;
    }
}
