package kv.member.call.limit;

import com.google.protobuf.MessageLite;
import java.util.List;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequestOrBuilder;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3lockpb.UnlockRequest;

/// The requests that free something for which others wait. Both the rate limits and the rules for
/// an overload spare them. Stateless.
public final class ReliefRequests {

    private ReliefRequests() {
    }

    /// Client libraries unlock and resign by deleting their key, so an unlock is also known by its
    /// form: it only compares and deletes single keys.
    ///
    /// @param request may be null
    static boolean includes(MessageLite request) {
        return switch (request) {
            case LeaseRevokeRequest revoke -> true;
            case CompactionRequest compaction -> true;
            case AlarmRequest alarm -> true;
            case UnlockRequest unlock -> true;
            case ResignRequest resign -> true;
            case DeleteRangeRequest delete -> delete.getRangeEnd().isEmpty();
            case TxnRequest txn -> isUnlock(txn);
            case null, default -> false;
        };
    }

    /// Whether a command carries such a request.
    public static boolean includesCommand(InternalRaftRequestOrBuilder command) {
        return includes(command.hasLeaseRevoke() ? command.getLeaseRevoke()
                : command.hasCompaction() ? command.getCompaction()
                : command.hasAlarm() ? command.getAlarm()
                : command.hasDeleteRange() ? command.getDeleteRange()
                : command.hasTxn() ? command.getTxn() : null);
    }

    private static boolean isUnlock(TxnRequest txn) {
        return txn.getSuccessCount() + txn.getFailureCount() > 0
                && txn.getCompareList().stream().allMatch(one -> one.getRangeEnd().isEmpty())
                && deletesSingleKeys(txn.getSuccessList())
                && deletesSingleKeys(txn.getFailureList());
    }

    private static boolean deletesSingleKeys(List<RequestOp> branch) {
        return branch.stream().allMatch(operation -> operation.hasRequestDeleteRange()
                && includes(operation.getRequestDeleteRange()));
    }
}
