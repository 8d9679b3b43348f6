package kv.plugin.protocol.grpc.client;

import java.util.Set;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthRoleListRequest;
import kv.api.pb.etcdserverpb.AuthStatusRequest;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.v3electionpb.LeaderRequest;

/// Recognizes requests that change nothing, and can therefore be sent again. Stateless.
final class ReadOnlyRequests {

    private static final Set<Class<?>> TYPES = Set.of(RangeRequest.class, StatusRequest.class,
            MemberListRequest.class, LeaseTimeToLiveRequest.class, LeaseLeasesRequest.class,
            AuthStatusRequest.class, AuthUserGetRequest.class, AuthUserListRequest.class,
            AuthRoleGetRequest.class, AuthRoleListRequest.class, LeaderRequest.class);

    private ReadOnlyRequests() {
    }

    static boolean isRead(Object request) {
        return switch (request) {
            case TxnRequest txn -> txn.getSuccessList().stream().allMatch(ReadOnlyRequests::isRead)
                    && txn.getFailureList().stream().allMatch(ReadOnlyRequests::isRead);
            case RequestOp operation -> operation.hasRequestRange()
                    || operation.hasRequestTxn() && isRead(operation.getRequestTxn());
            case AlarmRequest alarm -> alarm.getAction() == AlarmRequest.AlarmAction.GET;
            default -> TYPES.contains(request.getClass());
        };
    }
}
