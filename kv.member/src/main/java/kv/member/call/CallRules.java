package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.function.Supplier;
import kv.api.method.MaintenanceMethods;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmRequest.AlarmAction;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.store.auth.AccessCheck;

/// The calls that require a user or the role `root` regardless of the keys they touch. Stateless.
/// The caller is identified only for these calls, so other calls succeed even with an invalid
/// token.
///
/// Adding and updating members is not listed: etcd validates their URLs before it checks the
/// caller, so the cluster service does both.
final class CallRules {

    private CallRules() {
    }

    /// @param request null for a stream
    /// @throws kv.api.KvException if the caller lacks the permission
    static void check(String method, MessageLite request, Supplier<AccessCheck> access) {
        switch (request) {
            case CompactionRequest _, DefragmentRequest _, HashRequest _, HashKVRequest _,
                    MoveLeaderRequest _, DowngradeRequest _, MemberRemoveRequest _,
                    MemberPromoteRequest _ -> access.get().root();
            case AlarmRequest alarm when alarm.getAction() != AlarmAction.GET ->
                    access.get().root();
            case AlarmRequest _, StatusRequest _, MemberListRequest _, LeaseGrantRequest _,
                    LeaseRevokeRequest _ -> access.get().identified();
            case LeaseTimeToLiveRequest lease -> {
                access.get().identified();
                if (lease.getKeys()) {
                    access.get().leaseKeysReadable(lease.getID());
                }
            }
            case LeaseLeasesRequest _ -> {
                access.get().identified();
                access.get().leasesReadable();
            }
            case null -> {
                if (method.equals(MaintenanceMethods.SNAPSHOT.fullName())) {
                    access.get().root();
                }
            }
            default -> { }
        }
    }
}
