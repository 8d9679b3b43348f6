package kv.bench.calls;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.MethodDescriptor;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthRoleAddResponse;
import kv.api.pb.etcdserverpb.AuthRoleDeleteResponse;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.v3electionpb.CampaignResponse;
import kv.api.pb.v3electionpb.ResignResponse;
import kv.api.pb.v3lockpb.LockResponse;
import kv.api.pb.v3lockpb.UnlockResponse;
import kv.bench.pods.GrpcMethods;

/// The gRPC methods of the loads.
final class Methods {

    static final MethodDescriptor<MessageLite, RangeResponse> RANGE =
            etcd("KV/Range", RangeResponse.parser());
    static final MethodDescriptor<MessageLite, RangeStreamResponse> RANGE_STREAM =
            etcd("KV/RangeStream", RangeStreamResponse.parser());
    static final MethodDescriptor<MessageLite, PutResponse> PUT =
            etcd("KV/Put", PutResponse.parser());
    static final MethodDescriptor<MessageLite, DeleteRangeResponse> DELETE =
            etcd("KV/DeleteRange", DeleteRangeResponse.parser());
    static final MethodDescriptor<MessageLite, TxnResponse> TXN =
            etcd("KV/Txn", TxnResponse.parser());
    static final MethodDescriptor<MessageLite, CompactionResponse> COMPACT =
            etcd("KV/Compact", CompactionResponse.parser());
    static final MethodDescriptor<MessageLite, WatchResponse> WATCH =
            etcd("Watch/Watch", WatchResponse.parser());
    static final MethodDescriptor<MessageLite, LeaseGrantResponse> GRANT =
            etcd("Lease/LeaseGrant", LeaseGrantResponse.parser());
    static final MethodDescriptor<MessageLite, LeaseRevokeResponse> REVOKE =
            etcd("Lease/LeaseRevoke", LeaseRevokeResponse.parser());
    static final MethodDescriptor<MessageLite, LeaseKeepAliveResponse> RENEW =
            etcd("Lease/LeaseKeepAlive", LeaseKeepAliveResponse.parser());
    static final MethodDescriptor<MessageLite, LeaseTimeToLiveResponse> TIME_TO_LIVE =
            etcd("Lease/LeaseTimeToLive", LeaseTimeToLiveResponse.parser());
    static final MethodDescriptor<MessageLite, LeaseLeasesResponse> LEASES =
            etcd("Lease/LeaseLeases", LeaseLeasesResponse.parser());
    static final MethodDescriptor<MessageLite, MemberListResponse> MEMBERS =
            etcd("Cluster/MemberList", MemberListResponse.parser());
    static final MethodDescriptor<MessageLite, StatusResponse> STATUS =
            etcd("Maintenance/Status", StatusResponse.parser());
    static final MethodDescriptor<MessageLite, AlarmResponse> ALARM =
            etcd("Maintenance/Alarm", AlarmResponse.parser());
    static final MethodDescriptor<MessageLite, HashKVResponse> HASH_KV =
            etcd("Maintenance/HashKV", HashKVResponse.parser());
    static final MethodDescriptor<MessageLite, SnapshotResponse> SNAPSHOT =
            etcd("Maintenance/Snapshot", SnapshotResponse.parser());
    static final MethodDescriptor<MessageLite, AuthenticateResponse> LOGIN =
            etcd("Auth/Authenticate", AuthenticateResponse.parser());
    static final MethodDescriptor<MessageLite, AuthUserGetResponse> USER_GET =
            etcd("Auth/UserGet", AuthUserGetResponse.parser());
    static final MethodDescriptor<MessageLite, AuthRoleAddResponse> ROLE_ADD =
            etcd("Auth/RoleAdd", AuthRoleAddResponse.parser());
    static final MethodDescriptor<MessageLite, AuthRoleDeleteResponse> ROLE_DELETE =
            etcd("Auth/RoleDelete", AuthRoleDeleteResponse.parser());
    static final MethodDescriptor<MessageLite, LockResponse> LOCK =
            GrpcMethods.parsed("v3lockpb.Lock/Lock", LockResponse.parser());
    static final MethodDescriptor<MessageLite, UnlockResponse> UNLOCK =
            GrpcMethods.parsed("v3lockpb.Lock/Unlock", UnlockResponse.parser());
    static final MethodDescriptor<MessageLite, CampaignResponse> CAMPAIGN =
            GrpcMethods.parsed("v3electionpb.Election/Campaign", CampaignResponse.parser());
    static final MethodDescriptor<MessageLite, ResignResponse> RESIGN =
            GrpcMethods.parsed("v3electionpb.Election/Resign", ResignResponse.parser());

    private Methods() {
    }

    private static <R> MethodDescriptor<MessageLite, R> etcd(String name, Parser<R> parser) {
        return GrpcMethods.parsed("etcdserverpb." + name, parser);
    }
}
