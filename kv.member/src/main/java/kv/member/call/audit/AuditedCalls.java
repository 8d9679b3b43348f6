package kv.member.call.audit;

import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.TxnRequest;

/// Decides which requests are audited, and which of their fields. A field appears in a record only
/// if it is named here or in [CallEffect], so a new field cannot leak a secret. Stateless.
final class AuditedCalls {
    private AuditedCalls() {
    }

    /// Whether a request may get an audit record. Allocates nothing for reads and writes of keys.
    ///
    /// @param writes whether all writes are audited
    static boolean covers(MessageLite request, boolean writes) {
        return switch (request) {
            case PutRequest put -> writes && !put.getKey().isEmpty();
            case RangeRequest rangeRequest -> false;
            case TxnRequest txn -> covers(txn, writes);
            case DeleteRangeRequest deletion -> writes || !deletion.getRangeEnd().isEmpty();
            case LeaseGrantRequest leaseGrantRequest -> writes;
            default -> detail(request).isPresent();
        };
    }

    private static boolean covers(TxnRequest txn, boolean writes) {
        return covers(txn.getSuccessList(), writes) || covers(txn.getFailureList(), writes);
    }

    private static boolean covers(List<RequestOp> operations, boolean writes) {
        for (int at = 0; at < operations.size(); at++) {
            RequestOp operation = operations.get(at);
            if (writes && operation.hasRequestPut()
                    || operation.hasRequestDeleteRange()
                            && covers(operation.getRequestDeleteRange(), writes)
                    || operation.hasRequestTxn() && covers(operation.getRequestTxn(), writes)) {
                return true;
            }
        }
        return false;
    }

    /// The audit text for a request's arguments other than keys; empty for requests that change
    /// only keys, or nothing.
    static Optional<String> detail(MessageLite request) {
        return Optional.ofNullable(switch (request) {
            case LeaseGrantRequest grant -> "ttl=" + grant.getTTL();
            case LeaseRevokeRequest revoke -> "lease=" + Long.toHexString(revoke.getID());
            case CompactionRequest compaction -> "revision=" + compaction.getRevision();
            case MemberAddRequest add ->
                    peerUrls(add.getPeerURLsList()) + " learner=" + add.getIsLearner();
            case MemberUpdateRequest update ->
                    member(update.getID()) + " " + peerUrls(update.getPeerURLsList());
            case MemberRemoveRequest remove -> member(remove.getID());
            case MemberPromoteRequest promote -> member(promote.getID());
            case MoveLeaderRequest move -> member(move.getTargetID());
            case DowngradeRequest downgrade ->
                    "action=" + downgrade.getAction() + " version=" + downgrade.getVersion();
            case AlarmRequest alarm when alarm.getAction() != AlarmRequest.AlarmAction.GET ->
                    "action=" + alarm.getAction() + " alarm=" + alarm.getAlarm() + " "
                            + member(alarm.getMemberID());
            case DefragmentRequest defragmentRequest -> "";
            case SnapshotRequest snapshotRequest -> "";
            case AuthEnableRequest authEnableRequest -> "";
            case AuthDisableRequest authDisableRequest -> "";
            default -> authDetail(request);
        });
    }

    private static String authDetail(MessageLite request) {
        return switch (request) {
            case AuthUserAddRequest add -> "user=" + add.getName();
            case AuthUserDeleteRequest delete -> "user=" + delete.getName();
            case AuthUserChangePasswordRequest change -> "user=" + change.getName();
            case AuthUserGrantRoleRequest grant ->
                    "user=" + grant.getUser() + " role=" + grant.getRole();
            case AuthUserRevokeRoleRequest revoke ->
                    "user=" + revoke.getName() + " role=" + revoke.getRole();
            case AuthRoleAddRequest add -> "role=" + add.getName();
            case AuthRoleDeleteRequest delete -> "role=" + delete.getRole();
            case AuthRoleGrantPermissionRequest grant ->
                    "role=" + grant.getName() + " permission=" + grant.getPerm().getPermType();
            case AuthRoleRevokePermissionRequest revoke -> "role=" + revoke.getRole();
            default -> null;
        };
    }

    private static String member(long id) {
        return "member=" + Long.toHexString(id);
    }

    /// Formats peer URLs without the part up to `@`, which may contain a password.
    private static String peerUrls(List<String> urls) {
        return "peer-urls=" + String.join(",", urls.stream()
                .map(url -> url.substring(url.lastIndexOf('@') + 1)).toList());
    }
}
