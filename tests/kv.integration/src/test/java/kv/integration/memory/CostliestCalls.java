package kv.integration.memory;

import static kv.integration.memory.StoreFiller.LARGE_LEASE_ID;
import static kv.integration.memory.StoreFiller.LARGE_VALUE_COUNT;
import static kv.integration.memory.StoreFiller.LASTING_LEASE_ID;
import static kv.integration.memory.StoreFiller.MAX_OPERATIONS;
import static kv.integration.memory.StoreFiller.MEGABYTE;
import static kv.integration.memory.StoreFiller.text;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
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

/// The legal calls of each gRPC method that need the most memory, in the order in which [MemoryIT]
/// sends them.
final class CostliestCalls {

    /// The name of the root user. Each user's password equals the user's name.
    static final String ROOT = "root";
    /// A user who may read and write all keys. Unlike root's, this user's permissions are checked
    /// key by key.
    static final String USER = "user";

    private static final String NOBODY = "";
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);
    private static final int MAX_VALUE_BYTES = 1_500_000;
    /// Payload of each client in a crowd: large enough that the crowd exceeds a small heap, and
    /// small enough for the member's disk.
    private static final int CROWD_REQUEST_BYTES = 250_000;
    private static final String PADDING = "x".repeat(MAX_VALUE_BYTES);
    private static final ByteString VALUE = text(PADDING);
    private static final int WATCHER_COUNT = 100;
    private static final int RENEWAL_COUNT = 100;

    private final ClusterFacts facts;

    /// What the requests need to know about the cluster.
    interface ClusterFacts {

        long revision();

        long leaderId();

        /// The id of the learner that is not yet started, or an arbitrary id if there is no
        /// learner.
        long learnerId();

        String learnerUrl();

        /// The key of the leader of an election.
        LeaderKey electionLeaderKey(ByteString election);
    }

    CostliestCalls(ClusterFacts facts) {
        this.facts = facts;
    }

    List<CallSpec> all() {
        return Stream.of(List.of(authEnable()), reads(), maintenance(), removals(), writes(),
                        elections(), members(), users(), List.of(authDisable(), deleteAll()))
                .flatMap(List::stream).toList();
    }

    CallSpec authEnable() {
        return emptyCall("Auth/AuthEnable", ROOT);
    }

    CallSpec authDisable() {
        return emptyCall("Auth/AuthDisable", ROOT);
    }

    List<CallSpec> reads() {
        return List.of(
                etcdCall("Auth/Authenticate", NOBODY, client ->
                        AuthenticateRequest.newBuilder().setName(USER).setPassword(USER)),
                etcdCall("KV/Range", USER, client -> everything()).asSlow(),
                etcdCall("KV/Range", USER, client -> prefix("large/")
                        .setSortTarget(RangeRequest.SortTarget.VALUE)).asSlow(),
                etcdCall("KV/Range", USER, client -> everything().setKeysOnly(true).setLimit(10_000)
                        .setSortTarget(RangeRequest.SortTarget.MOD)).asSlow(),
                etcdCall("KV/Range", USER, client -> prefix("long/").setKeysOnly(true)).asSlow(),
                etcdCall("KV/Range", USER, client -> largeValueRange(client)).asSlow(),
                etcdCall("KV/RangeStream", USER, client -> everything().setLimit(-1)).asSlow(),
                etcdCall("KV/Txn", USER, CostliestCalls::readingTxn).asSlow(),
                etcdCall("Lease/LeaseTimeToLive", USER, client ->
                        LeaseTimeToLiveRequest.newBuilder().setID(LARGE_LEASE_ID).setKeys(true))
                        .asSlow(),
                emptyCall("Lease/LeaseLeases", ROOT),
                streamCall("Lease/LeaseKeepAlive", client -> Collections.nCopies(RENEWAL_COUNT,
                        LeaseKeepAliveRequest.newBuilder().setID(LASTING_LEASE_ID).build())),
                historyWatch().cancelledAfter(8).asSlow(),
                streamCall("Watch/Watch", CostliestCalls::watchers).cancelledAfter(WATCHER_COUNT));
    }

    /// A watcher of all changes since the first one.
    CallSpec historyWatch() {
        return etcdCall("Watch/Watch", USER, client -> WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS)
                        .setPrevKv(true).setStartRevision(1)));
    }

    /// A watcher of all changes from now on.
    CallSpec liveWatch() {
        return etcdCall("Watch/Watch", NOBODY, client -> WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS)
                        .setPrevKv(true)));
    }

    private static List<Message> watchers(int client) {
        int keyBytes = client == 0 ? MEGABYTE : CROWD_REQUEST_BYTES / WATCHER_COUNT;
        return IntStream.range(0, WATCHER_COUNT).<Message>mapToObj(watcher -> WatchRequest
                .newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(text(watcher + "/").concat(VALUE.substring(0, keyBytes))))
                .build()).toList();
    }

    private static TxnRequest.Builder readingTxn(int client) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(nothingExists());
        for (int i = 0; i < (client == 0 ? MAX_OPERATIONS : 3); i++) {
            txn.addFailure(RequestOp.newBuilder().setRequestRange(largeValueRange(client + i)));
        }
        return txn;
    }

    private static Compare.Builder nothingExists() {
        return Compare.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS)
                .setTarget(Compare.CompareTarget.CREATE).setCreateRevision(0);
    }

    List<CallSpec> maintenance() {
        return List.of(
                emptyCall("Maintenance/Status", ROOT),
                etcdCall("Maintenance/Alarm", ROOT, client -> AlarmRequest.newBuilder()),
                emptyCall("Maintenance/Snapshot", ROOT).asSlow(),
                emptyCall("Maintenance/Hash", ROOT).asSlow(),
                emptyCall("Maintenance/HashKV", ROOT).asSlow(),
                emptyCall("Maintenance/Defragment", ROOT).asSlow(),
                etcdCall("Maintenance/MoveLeader", ROOT, client -> MoveLeaderRequest.newBuilder()
                        .setTargetID(facts.leaderId())).allowingErrors("not leader"),
                etcdCall("Maintenance/Downgrade", ROOT,
                        client -> DowngradeRequest.newBuilder().setVersion("3.6")),
                CallSpec.of("grpc.health.v1.Health/Check", NOBODY, client -> Empty.newBuilder()),
                CallSpec.of("grpc.health.v1.Health/List", NOBODY, client -> Empty.newBuilder()),
                CallSpec.of("grpc.health.v1.Health/Watch", NOBODY, client -> Empty.newBuilder())
                        .cancelledAfter(1));
    }

    /// The calls that free space in a full store.
    List<CallSpec> removals() {
        return List.of(
                etcdCall("Lease/LeaseRevoke", USER, client -> LeaseRevokeRequest.newBuilder()
                        .setID(LARGE_LEASE_ID)).allowingErrors("lease not found"),
                etcdCall("KV/DeleteRange", USER, client -> DeleteRangeRequest.newBuilder()
                        .setKey(text("wide/")).setRangeEnd(text("wide0"))),
                compaction());
    }

    CallSpec compaction() {
        return etcdCall("KV/Compact", ROOT, client -> CompactionRequest.newBuilder()
                .setRevision(facts.revision()).setPhysical(true))
                .allowingErrors("has been compacted");
    }

    List<CallSpec> writes() {
        return List.of(
                etcdCall("KV/Put", USER, client -> PutRequest.newBuilder()
                        .setKey(largeValueRange(client).getKey())
                        .setValue(VALUE.substring(0, client == 0 ? MAX_VALUE_BYTES : MEGABYTE))
                        .setPrevKv(true)),
                etcdCall("KV/Txn", USER, CostliestCalls::writingTxn),
                etcdCall("Lease/LeaseGrant", USER,
                        client -> LeaseGrantRequest.newBuilder().setTTL(1)));
    }

    /// A small request that reads and writes large values.
    private static TxnRequest.Builder writingTxn(int client) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(nothingExists());
        for (int i = 0; i < (client == 0 ? MAX_OPERATIONS : 1); i++) {
            txn.addFailure(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                    .setKey(largeValueRange(client + i).getKey()).setIgnoreValue(true)
                    .setPrevKv(client > 0)));
        }
        return txn;
    }

    List<CallSpec> elections() {
        String service = "v3electionpb.Election/";
        String lost = "election: (no|not) leader";
        IntFunction<Message.Builder> leader =
                client -> LeaderRequest.newBuilder().setName(election(client));
        return List.of(
                CallSpec.of(service + "Campaign", USER, client -> CampaignRequest.newBuilder()
                        .setName(election(client)).setLease(LASTING_LEASE_ID)
                        .setValue(value(client))),
                CallSpec.of(service + "Leader", USER, leader).allowingErrors(lost),
                CallSpec.of(service + "Observe", USER, client -> LeaderRequest.newBuilder()
                        .setName(election(0))).cancelledAfter(1),
                CallSpec.of(service + "Proclaim", USER, client -> ProclaimRequest.newBuilder()
                        .setLeader(facts.electionLeaderKey(election(0))).setValue(value(client))),
                CallSpec.of(service + "Resign", USER, client -> ResignRequest.newBuilder()
                        .setLeader(facts.electionLeaderKey(election(0)))),
                CallSpec.of("v3lockpb.Lock/Lock", USER, client -> LockRequest.newBuilder()
                        .setName(lock(client)).setLease(LASTING_LEASE_ID)),
                CallSpec.of("v3lockpb.Lock/Unlock", USER, client -> UnlockRequest.newBuilder()
                        .setKey(lock(client).concat(text("/" + LASTING_LEASE_ID)))));
    }

    List<CallSpec> members() {
        String taken = "already exist|too many learner|unhealthy cluster";
        String absent = "member not found";
        return List.of(
                etcdCall("Cluster/MemberAdd", ROOT, client -> MemberAddRequest.newBuilder()
                        .setIsLearner(true).addPeerURLs(facts.learnerUrl())).allowingErrors(taken),
                etcdCall("Cluster/MemberUpdate", ROOT, client -> MemberUpdateRequest.newBuilder()
                        .setID(facts.learnerId()).addPeerURLs(facts.learnerUrl()))
                        .allowingErrors(taken + "|" + absent).asSlow(),
                etcdCall("Cluster/MemberList", ROOT,
                        client -> MemberListRequest.newBuilder().setLinearizable(true)),
                etcdCall("Cluster/MemberPromote", ROOT, client -> MemberPromoteRequest.newBuilder()
                        .setID(facts.learnerId())).allowingErrors("can only promote|" + absent),
                etcdCall("Cluster/MemberRemove", ROOT, client -> MemberRemoveRequest.newBuilder()
                        .setID(facts.learnerId())).allowingErrors(absent).asSlow());
    }

    /// Calls on users and roles with long names. A user or role that was refused for lack of memory
    /// is missing in later calls.
    List<CallSpec> users() {
        return Stream.of(
                etcdCall("Auth/RoleAdd", ROOT,
                        client -> AuthRoleAddRequest.newBuilder().setName(name(client))),
                etcdCall("Auth/UserAdd", ROOT, client -> AuthUserAddRequest.newBuilder()
                        .setName(name(client)).setPassword(USER)),
                etcdCall("Auth/RoleGrantPermission", ROOT, client -> AuthRoleGrantPermissionRequest
                        .newBuilder().setName(USER).setPerm(Permission.newBuilder()
                                .setKey(text(name(client))))),
                etcdCall("Auth/UserGrantRole", ROOT, client -> AuthUserGrantRoleRequest.newBuilder()
                        .setUser(USER).setRole(name(client))),
                etcdCall("Auth/UserChangePassword", ROOT, client -> AuthUserChangePasswordRequest
                        .newBuilder().setName(name(client)).setPassword(ROOT)),
                emptyCall("Auth/AuthStatus", ROOT),
                emptyCall("Auth/UserList", ROOT).asSlow(),
                emptyCall("Auth/RoleList", ROOT).asSlow(),
                etcdCall("Auth/UserGet", ROOT,
                        client -> AuthUserGetRequest.newBuilder().setName(USER)).asSlow(),
                etcdCall("Auth/RoleGet", ROOT,
                        client -> AuthRoleGetRequest.newBuilder().setRole(USER)).asSlow(),
                etcdCall("Auth/UserRevokeRole", ROOT, client ->
                        AuthUserRevokeRoleRequest.newBuilder().setName(USER).setRole(name(client))),
                etcdCall("Auth/RoleRevokePermission", ROOT,
                        client -> AuthRoleRevokePermissionRequest.newBuilder()
                                .setRole(USER).setKey(text(name(client)))),
                etcdCall("Auth/UserDelete", ROOT,
                        client -> AuthUserDeleteRequest.newBuilder().setName(name(client))),
                etcdCall("Auth/RoleDelete", ROOT,
                        client -> AuthRoleDeleteRequest.newBuilder().setRole(name(client))))
                .map(row -> row.allowingErrors("name not found|not granted|revision of auth store"))
                .toList();
    }

    /// The call that deletes all keys and returns their previous values.
    CallSpec deleteAll() {
        return etcdCall("KV/DeleteRange", NOBODY, client -> DeleteRangeRequest.newBuilder()
                .setKey(ALL_KEYS).setRangeEnd(ALL_KEYS).setPrevKv(true));
    }

    private static CallSpec etcdCall(String method, String user,
            IntFunction<Message.Builder> request) {
        return CallSpec.of("etcdserverpb." + method, user, request);
    }

    /// The call of a method whose request has no field that makes it more expensive.
    private static CallSpec emptyCall(String method, String user) {
        return etcdCall(method, user, client -> Empty.newBuilder());
    }

    private static CallSpec streamCall(String method, IntFunction<List<Message>> requests) {
        return new CallSpec("etcdserverpb." + method, USER, requests, Integer.MAX_VALUE, false, "");
    }

    private static RangeRequest.Builder everything() {
        return RangeRequest.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS);
    }

    private static RangeRequest.Builder prefix(String folder) {
        return RangeRequest.newBuilder().setKey(text(folder))
                .setRangeEnd(text(folder.replace('/', '0')));
    }

    private static RangeRequest.Builder largeValueRange(int number) {
        return RangeRequest.newBuilder().setKey(text("large/" + number % LARGE_VALUE_COUNT));
    }

    private static ByteString election(int client) {
        return text("election/" + client);
    }

    private static ByteString value(int client) {
        return VALUE.substring(0, client == 0 ? MEGABYTE : CROWD_REQUEST_BYTES);
    }

    /// A long lock name, shorter than a value because a lock's transaction contains the name
    /// several times.
    private static ByteString lock(int client) {
        return text("lock/" + client).concat(value(client).substring(0, value(client).size() / 8));
    }

    private static String name(int client) {
        return client + PADDING.substring(0, client == 0 ? MEGABYTE : CROWD_REQUEST_BYTES);
    }
}
