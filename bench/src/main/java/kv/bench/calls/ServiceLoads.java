package kv.bench.calls;

import static kv.bench.calls.Checks.require;
import static kv.bench.calls.Checks.requireCount;
import static kv.bench.calls.Load.large;
import static kv.bench.calls.Load.small;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.WatchCancelRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.LeaderKey;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.UnlockRequest;
import kv.bench.contest.CallTarget;
import kv.bench.secure.Users;

/// The gRPC loads that read no values: new watches, leases, locks, the cluster and users.
record ServiceLoads(Inputs inputs) {

    Stream<Load> all() {
        return Stream.of(reads(), writes().map(load -> load.in(Load.Stage.WRITING)),
                users().map(load -> load.in(Load.Stage.AUTHENTICATING))).flatMap(loads -> loads);
    }

    private Stream<Load> reads() {
        return Stream.of(
                small("grpc/watch-new", client ->
                        watchAndCancel(client, client.kept(() -> client.open(Methods.WATCH)))),
                small("grpc/watch-new-stream", client -> {
                    try (var stream = client.open(Methods.WATCH)) {
                        watchAndCancel(client, stream);
                    }
                }),
                small("grpc/lease-renew", client -> requireCount(Filler.LEASE_TTL_S,
                        client.kept(() -> client.open(Methods.RENEW))
                                .send(LeaseKeepAliveRequest.newBuilder().setID(lease(client)))
                                .take().getTTL(), "seconds")),
                small("grpc/lease-ttl", client -> require(client.call(Methods.TIME_TO_LIVE,
                        LeaseTimeToLiveRequest.newBuilder().setID(lease(client))).getTTL() > 0,
                        "the lease")),
                large("grpc/lease-keys-1000", client -> requireCount(inputs.leased().count(),
                        client.call(Methods.TIME_TO_LIVE, LeaseTimeToLiveRequest.newBuilder()
                                .setID(1).setKeys(true)).getKeysCount(), "keys")),
                large("grpc/lease-list-5000", client -> requireCount(Filler.LEASES, client.call(
                        Methods.LEASES, LeaseLeasesRequest.newBuilder()).getLeasesCount(),
                        "leases")),
                small("grpc/status", client -> require(client.call(Methods.STATUS,
                        StatusRequest.newBuilder()).getLeader() != 0, "the leader")),
                small("grpc/member-list", client -> requireCount(1, client.call(Methods.MEMBERS,
                        MemberListRequest.newBuilder().setLinearizable(true)).getMembersCount(),
                        "members")));
    }

    private Stream<Load> writes() {
        return Stream.of(
                small("grpc/alarm-list", client -> require(client.call(Methods.ALARM,
                        AlarmRequest.newBuilder()).hasHeader(), "its header")),
                small("grpc/lease-grant-revoke", client -> client.call(Methods.REVOKE,
                        LeaseRevokeRequest.newBuilder().setID(client.call(Methods.GRANT,
                                LeaseGrantRequest.newBuilder().setTTL(60)).getID()))),
                small("grpc/lock-unlock", client -> lock(client, ownName(client))),
                small("grpc/lock-unlock-contended",
                        client -> lock(client, ByteString.copyFromUtf8("/bench/lock"))),
                small("grpc/campaign-resign", client -> {
                    LeaderKey leader = client.call(Methods.CAMPAIGN, CampaignRequest.newBuilder()
                            .setName(ownName(client)).setLease(lease(client))).getLeader();
                    require(leader.getRev() > 0, "the leader");
                    client.call(Methods.RESIGN, ResignRequest.newBuilder().setLeader(leader));
                }));
    }

    private Stream<Load> users() {
        return Stream.of(
                small("grpc/get-with-token", GrpcLoads.list(inputs.small(), 1)),
                small("grpc/user-get", client -> require(client.call(Methods.USER_GET,
                        AuthUserGetRequest.newBuilder().setName(Users.NAME)).getRolesList()
                        .contains(Users.NAME), "the role")),
                large("grpc/login", client -> logIn(client, Users.PASSWORD)),
                large("grpc/login-wrong", ServiceLoads::logInWrongly)
                        .aimingAt(CallTarget.WRONG_LOGIN),
                small("grpc/role-add-delete", client -> {
                    String role = "role" + client.number();
                    client.call(Methods.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(role));
                    client.call(Methods.ROLE_DELETE,
                            AuthRoleDeleteRequest.newBuilder().setRole(role));
                }));
    }

    /// A lease without keys.
    static long lease(Client client) {
        return 2 + client.number();
    }

    private static ByteString ownName(Client client) {
        return ByteString.copyFromUtf8("/bench/lock" + client.number());
    }

    private void watchAndCancel(Client client, GrpcStream<WatchResponse> stream)
            throws InterruptedException {
        KeySet keys = inputs.small();
        WatchResponse created =
                stream.send(GrpcLoads.watch(keys.range(client.pick(keys, 1), 1), 0)).take();
        require(created.getCreated() && !created.getCanceled(), "the new watch");
        require(stream.send(WatchRequest.newBuilder().setCancelRequest(
                WatchCancelRequest.newBuilder().setWatchId(created.getWatchId()))).take()
                .getCanceled(), "the end of the watch");
    }

    private static void lock(Client client, ByteString name) throws InterruptedException {
        ByteString key = client.call(Methods.LOCK,
                LockRequest.newBuilder().setName(name).setLease(lease(client))).getKey();
        require(key.startsWith(name), "the lock's key");
        client.call(Methods.UNLOCK, UnlockRequest.newBuilder().setKey(key));
    }

    private static void logIn(Client client, String password) throws InterruptedException {
        require(!client.call(Methods.LOGIN, AuthenticateRequest.newBuilder().setName(Users.NAME)
                .setPassword(password)).getToken().isEmpty(), "a token");
    }

    private static void logInWrongly(Client client) throws InterruptedException {
        try {
            logIn(client, "wrong " + System.nanoTime());
        } catch (StatusRuntimeException refusal) {
            if (refusal.getMessage().contains("invalid user ID or password")) {
                return;
            }
            throw refusal;
        }
        throw new IllegalStateException("a wrong password was accepted");
    }
}
