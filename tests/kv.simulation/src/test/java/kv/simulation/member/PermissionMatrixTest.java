package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kv.api.ErrorCode;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmRequest.AlarmAction;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.LeaderKey;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.ProclaimRequest;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.UnlockRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Calls every method with every kind of credentials while authentication is on.
class PermissionMatrixTest {

    /// With this seed, each turn takes little simulated time, so that no request times out.
    private static final long SEED = 2;
    private static final long TOKEN_LIFE_NS = 301_000_000_000L;
    private static final ByteString KEY = ByteString.copyFromUtf8("k/1");
    private static final long LEASE = 1;

    /// The permission that a method requires. Each constant lists the expected errors of a caller
    /// without a token, with an expired one, without the permission, and with it. Null means that
    /// the call succeeds. For root, every call succeeds.
    private enum Need {
        NOTHING(null, null, null, null),
        NO_BAD_TOKEN(null, ErrorCode.INVALID_AUTH_TOKEN, null, null),
        ANY_USER(ErrorCode.USER_EMPTY, ErrorCode.INVALID_AUTH_TOKEN, null, null),
        ACCESS_TO_KEYS(ErrorCode.USER_EMPTY, ErrorCode.INVALID_AUTH_TOKEN,
                ErrorCode.PERMISSION_DENIED, null),
        ROOT(ErrorCode.USER_EMPTY, ErrorCode.INVALID_AUTH_TOKEN,
                ErrorCode.PERMISSION_DENIED, ErrorCode.PERMISSION_DENIED);

        private final List<ErrorCode> refusals;

        Need(ErrorCode noToken, ErrorCode expired, ErrorCode withoutRights, ErrorCode withRights) {
            refusals = Arrays.asList(noToken, expired, withoutRights, withRights, null);
        }
    }

    /// A caller in the test.
    ///
    /// @param kind index of the caller's error in [Need]
    /// @param token the caller's token
    /// @param commonName the common name of the client's certificate; empty for none
    private record Caller(int kind, String token, String commonName) {
    }

    private record Row(Need need, MessageLite request) {
    }

    private final SimulatedMember world = new SimulatedMember(SEED, "--client-cert-auth");
    private final MemberUsers users = new MemberUsers(world);
    private final Map<String, Row> rows = new LinkedHashMap<>();

    @BeforeEach
    void start() throws Exception {
        world.start();
        users.connect();
        keyRows();
        leaseRows();
        queueRows();
        clusterRows();
        userRows();
    }

    private void row(String method, Need need, MessageLite request) {
        rows.put(method, new Row(need, request));
    }

    /// Adds methods that only root may call. The caller is checked first, so an empty request is
    /// enough.
    private void rootRows(String service, String... methods) {
        for (String method : methods) {
            row("etcdserverpb." + service + "/" + method, Need.ROOT,
                    AuthEnableRequest.getDefaultInstance());
        }
    }

    private void keyRows() {
        RangeRequest range = RangeRequest.newBuilder().setKey(KEY).build();
        PutRequest put = PutRequest.newBuilder().setKey(KEY).setLease(LEASE).build();
        row("etcdserverpb.KV/Put", Need.ACCESS_TO_KEYS, put);
        row("etcdserverpb.KV/Range", Need.ACCESS_TO_KEYS, range);
        row("etcdserverpb.KV/RangeStream", Need.ACCESS_TO_KEYS, range);
        row("etcdserverpb.KV/DeleteRange", Need.ACCESS_TO_KEYS,
                DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k/2")).build());
        row("etcdserverpb.KV/Txn", Need.ACCESS_TO_KEYS, TxnRequest.newBuilder().addSuccess(
                RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addFailure(
                        RequestOp.newBuilder().setRequestPut(put)))).build());
        rootRows("KV", "Compact");
        row("etcdserverpb.Watch/Watch", Need.ACCESS_TO_KEYS, WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY)).build());
    }

    private void leaseRows() {
        row("etcdserverpb.Lease/LeaseGrant", Need.ANY_USER,
                LeaseGrantRequest.newBuilder().setTTL(1_000_000).build());
        row("etcdserverpb.Lease/LeaseKeepAlive", Need.ACCESS_TO_KEYS,
                LeaseKeepAliveRequest.newBuilder().setID(LEASE).build());
        row("etcdserverpb.Lease/LeaseTimeToLive", Need.ACCESS_TO_KEYS,
                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build());
        row("etcdserverpb.Lease/LeaseLeases", Need.ACCESS_TO_KEYS,
                AuthEnableRequest.getDefaultInstance());
        row("etcdserverpb.Lease/LeaseRevoke", Need.ACCESS_TO_KEYS,
                LeaseRevokeRequest.newBuilder().setID(LEASE).build());
    }

    private void queueRows() {
        ByteString name = ByteString.copyFromUtf8("k/queue");
        LeaderKey leader = LeaderKey.newBuilder()
                .setName(name).setKey(name.concat(KEY)).setRev(1).setLease(LEASE).build();
        row("v3lockpb.Lock/Lock", Need.ACCESS_TO_KEYS, LockRequest.newBuilder()
                .setName(ByteString.copyFromUtf8("k/lock")).setLease(2).build());
        row("v3lockpb.Lock/Unlock", Need.ACCESS_TO_KEYS,
                UnlockRequest.newBuilder().setKey(KEY).build());
        row("v3electionpb.Election/Campaign", Need.ACCESS_TO_KEYS,
                CampaignRequest.newBuilder().setName(name).setLease(2).build());
        row("v3electionpb.Election/Leader", Need.ACCESS_TO_KEYS,
                LeaderRequest.newBuilder().setName(name).build());
        row("v3electionpb.Election/Observe", Need.ACCESS_TO_KEYS,
                LeaderRequest.newBuilder().setName(name).build());
        row("v3electionpb.Election/Proclaim", Need.ACCESS_TO_KEYS,
                ProclaimRequest.newBuilder().setLeader(leader).build());
        row("v3electionpb.Election/Resign", Need.ACCESS_TO_KEYS,
                ResignRequest.newBuilder().setLeader(leader).build());
    }

    private void clusterRows() {
        row("etcdserverpb.Cluster/MemberList", Need.ANY_USER,
                AuthEnableRequest.getDefaultInstance());
        row("etcdserverpb.Cluster/MemberAdd", Need.ROOT,
                MemberAddRequest.newBuilder()
                .addPeerURLs("http://127.0.0.1:9").setIsLearner(true).build());
        row("etcdserverpb.Cluster/MemberUpdate", Need.ROOT,
                MemberUpdateRequest.newBuilder().addPeerURLs("http://127.0.0.1:9").build());
        rootRows("Cluster", "MemberRemove", "MemberPromote");
        row("etcdserverpb.Maintenance/Alarm", Need.ROOT, AlarmRequest.newBuilder()
                .setAction(AlarmAction.DEACTIVATE).build());
        row("etcdserverpb.Maintenance/Status", Need.ANY_USER,
                AuthEnableRequest.getDefaultInstance());
        rootRows("Maintenance", "Defragment", "Hash", "HashKV", "Snapshot", "MoveLeader",
                "Downgrade");
        row("grpc.health.v1.Health/Check", Need.NOTHING, AuthEnableRequest.getDefaultInstance());
        row("grpc.health.v1.Health/Watch", Need.NOTHING, AuthEnableRequest.getDefaultInstance());
        row("grpc.health.v1.Health/List", Need.NOTHING, AuthEnableRequest.getDefaultInstance());
    }

    /// Adds the methods that manage users and roles. Those that turn authentication off come last.
    private void userRows() {
        row("etcdserverpb.Auth/AuthStatus", Need.NO_BAD_TOKEN,
                AuthEnableRequest.getDefaultInstance());
        row("etcdserverpb.Auth/Authenticate", Need.NOTHING,
                AuthenticateRequest.newBuilder().setName("ann").setPassword("pw").build());
        row("etcdserverpb.Auth/UserAdd", Need.ROOT,
                AuthUserAddRequest.newBuilder().setName("new").build());
        rootRows("Auth", "AuthEnable", "UserList", "UserDelete", "UserChangePassword",
                "UserGrantRole", "UserRevokeRole", "RoleAdd", "RoleList", "RoleDelete",
                "RoleGrantPermission", "RoleRevokePermission");
        row("etcdserverpb.Auth/UserGet", Need.ROOT,
                AuthUserAddRequest.newBuilder().setName("root").build());
        row("etcdserverpb.Auth/RoleGet", Need.ROOT,
                AuthRoleAddRequest.newBuilder().setName("root").build());
        rootRows("Auth", "AuthDisable");
    }

    @Test
    void everyMethodIsServedToThoseWhoMayCallItAlone() throws Exception {
        assertEquals(Methods.ALL.stream().map(Method::fullName).collect(Collectors.toSet()),
                rows.keySet());
        assertEquals(rows.keySet().stream()
                .filter(method -> rows.get(method).need() == Need.ACCESS_TO_KEYS).sorted().toList(),
                Arrays.stream(JudgedRequests.Kind.values()).map(kind -> kind.method).sorted()
                        .toList(), "the methods that are compared with the model");
        users.add();
        String expired = users.logIn("bob");
        world.rest(TOKEN_LIFE_NS);
        String root = users.logIn("root");
        List<Caller> callers = List.of(new Caller(0, "", ""), new Caller(1, expired, "ann"),
                new Caller(2, users.logIn("bob"), "ann"), new Caller(2, "", "bob"),
                new Caller(3, users.logIn("ann"), ""), new Caller(3, "", "ann"),
                new Caller(4, root, ""), new Caller(4, "", "root"));
        users.call("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(1_000_000).build(), root);
        users.call("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(2).setTTL(1_000_000).build(), root);
        for (Map.Entry<String, Row> entry : rows.entrySet()) {
            Row row = entry.getValue();
            for (Caller caller : callers) {
                assertRefusal(entry.getKey(), row.need().refusals.get(caller.kind()),
                        users.call(entry.getKey(), row.request(), new ServedCall(
                                world, caller.token(), caller.commonName())));
            }
        }
    }

    private static void assertRefusal(String method, ErrorCode expected, String ended) {
        if (method.endsWith("Observe") && expected != null) {
            assertEquals(ServedCall.NO_MESSAGE, ended, "etcd ends the stream without a word");
            return;
        }
        Set<String> refusals = Set.of(ErrorCode.USER_EMPTY.text(),
                ErrorCode.INVALID_AUTH_TOKEN.text(), ErrorCode.PERMISSION_DENIED.text(),
                ErrorCode.AUTH_OLD_REVISION.text());
        String refusal = refusals.stream().filter(ended::endsWith).findFirst().orElse("");
        assertEquals(expected == null ? "" : expected.text(), refusal, method + ": " + ended);
    }

    @Test
    void aWrongPasswordGivesNoToken() throws Exception {
        users.add();
        assertEquals(ErrorCode.AUTH_FAILED.text(), users.call("etcdserverpb.Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName("ann").setPassword("wp").build(), ""));
    }
}
