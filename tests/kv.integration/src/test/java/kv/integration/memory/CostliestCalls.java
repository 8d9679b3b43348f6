package kv.integration.memory;

import static kv.integration.memory.Filling.LARGE_LEASE;
import static kv.integration.memory.Filling.LARGE_VALUES;
import static kv.integration.memory.Filling.LASTING_LEASE;
import static kv.integration.memory.Filling.MAX_OPERATIONS;
import static kv.integration.memory.Filling.MEGABYTE;
import static kv.integration.memory.Filling.text;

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
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final int LARGEST_BYTES = 1_500_000;
    /// Payload of each client in a crowd: large enough that the crowd exceeds a small heap, and
    /// small enough for the member's disk.
    private static final int CROWD_BYTES = 250_000;
    private static final String PADDING = "x".repeat(LARGEST_BYTES);
    private static final ByteString VALUE = text(PADDING);
    private static final int WATCHERS = 100;
    private static final int RENEWALS = 100;

    private final Facts facts;

    /// What the requests need to know about the cluster.
    interface Facts {

        long revision();

        long leader();

        /// The id of the learner that is not yet started, or an arbitrary id if there is no
        /// learner.
        long learner();

        String learnerUrl();

        /// The key of the leader of an election.
        LeaderKey elected(ByteString election);
    }

    CostliestCalls(Facts facts) {
        this.facts = facts;
    }

    List<Row> all() {
        return Stream.of(List.of(enable()), reads(), upkeep(), removals(), writes(), elections(),
                members(), users(), List.of(disable(), deletion())).flatMap(List::stream).toList();
    }

    Row enable() {
        return empty("Auth/AuthEnable", ROOT);
    }

    Row disable() {
        return empty("Auth/AuthDisable", ROOT);
    }

    List<Row> reads() {
        return List.of(
                row("Auth/Authenticate", NOBODY, client ->
                        AuthenticateRequest.newBuilder().setName(USER).setPassword(USER)),
                row("KV/Range", USER, client -> everything()).takingLong(),
                row("KV/Range", USER, client -> prefix("large/")
                        .setSortTarget(RangeRequest.SortTarget.VALUE)).takingLong(),
                row("KV/Range", USER, client -> everything().setKeysOnly(true).setLimit(10_000)
                        .setSortTarget(RangeRequest.SortTarget.MOD)).takingLong(),
                row("KV/Range", USER, client -> prefix("long/").setKeysOnly(true)).takingLong(),
                row("KV/Range", USER, client -> large(client)).takingLong(),
                row("KV/RangeStream", USER, client -> everything().setLimit(-1)).takingLong(),
                row("KV/Txn", USER, CostliestCalls::readingTxn).takingLong(),
                row("Lease/LeaseTimeToLive", USER, client -> LeaseTimeToLiveRequest.newBuilder()
                        .setID(LARGE_LEASE).setKeys(true)).takingLong(),
                empty("Lease/LeaseLeases", ROOT),
                stream("Lease/LeaseKeepAlive", client -> Collections.nCopies(RENEWALS,
                        LeaseKeepAliveRequest.newBuilder().setID(LASTING_LEASE).build())),
                history().leftAfter(8).takingLong(),
                stream("Watch/Watch", CostliestCalls::watchers).leftAfter(WATCHERS));
    }

    /// A watcher of all changes since the first one.
    Row history() {
        return row("Watch/Watch", USER, client -> WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setPrevKv(true)
                        .setStartRevision(1)));
    }

    /// A watcher of all changes from now on.
    Row audience() {
        return row("Watch/Watch", NOBODY, client -> WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setPrevKv(true)));
    }

    private static List<Message> watchers(int client) {
        int keyBytes = client == 0 ? MEGABYTE : CROWD_BYTES / WATCHERS;
        return IntStream.range(0, WATCHERS).<Message>mapToObj(watcher -> WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(text(watcher + "/").concat(VALUE.substring(0, keyBytes))))
                .build()).toList();
    }

    private static TxnRequest.Builder readingTxn(int client) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(nothingExists());
        for (int i = 0; i < (client == 0 ? MAX_OPERATIONS : 3); i++) {
            txn.addFailure(RequestOp.newBuilder().setRequestRange(large(client + i)));
        }
        return txn;
    }

    private static Compare.Builder nothingExists() {
        return Compare.newBuilder().setKey(ALL).setRangeEnd(ALL)
                .setTarget(Compare.CompareTarget.CREATE).setCreateRevision(0);
    }

    List<Row> upkeep() {
        return List.of(
                empty("Maintenance/Status", ROOT),
                row("Maintenance/Alarm", ROOT, client -> AlarmRequest.newBuilder()),
                empty("Maintenance/Snapshot", ROOT).takingLong(),
                empty("Maintenance/Hash", ROOT).takingLong(),
                empty("Maintenance/HashKV", ROOT).takingLong(),
                empty("Maintenance/Defragment", ROOT).takingLong(),
                row("Maintenance/MoveLeader", ROOT, client -> MoveLeaderRequest.newBuilder()
                        .setTargetID(facts.leader())).orRefused("not leader"),
                row("Maintenance/Downgrade", ROOT,
                        client -> DowngradeRequest.newBuilder().setVersion("3.6")),
                Row.of("grpc.health.v1.Health/Check", NOBODY, client -> Empty.newBuilder()),
                Row.of("grpc.health.v1.Health/List", NOBODY, client -> Empty.newBuilder()),
                Row.of("grpc.health.v1.Health/Watch", NOBODY, client -> Empty.newBuilder())
                        .leftAfter(1));
    }

    /// The calls that free space in a full store.
    List<Row> removals() {
        return List.of(
                row("Lease/LeaseRevoke", USER, client -> LeaseRevokeRequest.newBuilder()
                        .setID(LARGE_LEASE)).orRefused("lease not found"),
                row("KV/DeleteRange", USER, client -> DeleteRangeRequest.newBuilder()
                        .setKey(text("wide/")).setRangeEnd(text("wide0"))),
                compaction());
    }

    Row compaction() {
        return row("KV/Compact", ROOT, client -> CompactionRequest.newBuilder()
                .setRevision(facts.revision()).setPhysical(true)).orRefused("has been compacted");
    }

    List<Row> writes() {
        return List.of(
                row("KV/Put", USER, client -> PutRequest.newBuilder().setKey(large(client).getKey())
                        .setValue(VALUE.substring(0, client == 0 ? LARGEST_BYTES : MEGABYTE))
                        .setPrevKv(true)),
                row("KV/Txn", USER, CostliestCalls::writingTxn),
                row("Lease/LeaseGrant", USER,
                        client -> LeaseGrantRequest.newBuilder().setTTL(1)));
    }

    /// A small request that reads and writes large values.
    private static TxnRequest.Builder writingTxn(int client) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(nothingExists());
        for (int i = 0; i < (client == 0 ? MAX_OPERATIONS : 1); i++) {
            txn.addFailure(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                    .setKey(large(client + i).getKey()).setIgnoreValue(true)
                    .setPrevKv(client > 0)));
        }
        return txn;
    }

    List<Row> elections() {
        String service = "v3electionpb.Election/";
        String lost = "election: (no|not) leader";
        IntFunction<Message.Builder> leader =
                client -> LeaderRequest.newBuilder().setName(election(client));
        return List.of(
                Row.of(service + "Campaign", USER, client -> CampaignRequest.newBuilder()
                        .setName(election(client)).setLease(LASTING_LEASE).setValue(value(client))),
                Row.of(service + "Leader", USER, leader).orRefused(lost),
                Row.of(service + "Observe", USER,
                        client -> LeaderRequest.newBuilder().setName(election(0))).leftAfter(1),
                Row.of(service + "Proclaim", USER, client -> ProclaimRequest.newBuilder()
                        .setLeader(facts.elected(election(0))).setValue(value(client))),
                Row.of(service + "Resign", USER, client -> ResignRequest.newBuilder()
                        .setLeader(facts.elected(election(0)))),
                Row.of("v3lockpb.Lock/Lock", USER, client -> LockRequest.newBuilder()
                        .setName(lock(client)).setLease(LASTING_LEASE)),
                Row.of("v3lockpb.Lock/Unlock", USER, client -> UnlockRequest.newBuilder()
                        .setKey(lock(client).concat(text("/" + LASTING_LEASE)))));
    }

    List<Row> members() {
        String taken = "already exist|too many learner|unhealthy cluster";
        String absent = "member not found";
        return List.of(
                row("Cluster/MemberAdd", ROOT, client -> MemberAddRequest.newBuilder()
                        .setIsLearner(true).addPeerURLs(facts.learnerUrl())).orRefused(taken),
                row("Cluster/MemberUpdate", ROOT, client -> MemberUpdateRequest.newBuilder()
                        .setID(facts.learner()).addPeerURLs(facts.learnerUrl()))
                        .orRefused(taken + "|" + absent).takingLong(),
                row("Cluster/MemberList", ROOT,
                        client -> MemberListRequest.newBuilder().setLinearizable(true)),
                row("Cluster/MemberPromote", ROOT, client -> MemberPromoteRequest.newBuilder()
                        .setID(facts.learner())).orRefused("can only promote|" + absent),
                row("Cluster/MemberRemove", ROOT, client -> MemberRemoveRequest.newBuilder()
                        .setID(facts.learner())).orRefused(absent).takingLong());
    }

    /// Calls on users and roles with long names. A user or role that was refused for lack of memory
    /// is missing in later calls.
    List<Row> users() {
        return Stream.of(
                row("Auth/RoleAdd", ROOT,
                        client -> AuthRoleAddRequest.newBuilder().setName(name(client))),
                row("Auth/UserAdd", ROOT, client -> AuthUserAddRequest.newBuilder()
                        .setName(name(client)).setPassword(USER)),
                row("Auth/RoleGrantPermission", ROOT, client -> AuthRoleGrantPermissionRequest
                        .newBuilder().setName(USER).setPerm(Permission.newBuilder()
                                .setKey(text(name(client))))),
                row("Auth/UserGrantRole", ROOT, client -> AuthUserGrantRoleRequest.newBuilder()
                        .setUser(USER).setRole(name(client))),
                row("Auth/UserChangePassword", ROOT, client -> AuthUserChangePasswordRequest
                        .newBuilder().setName(name(client)).setPassword(ROOT)),
                empty("Auth/AuthStatus", ROOT),
                empty("Auth/UserList", ROOT).takingLong(),
                empty("Auth/RoleList", ROOT).takingLong(),
                row("Auth/UserGet", ROOT,
                        client -> AuthUserGetRequest.newBuilder().setName(USER)).takingLong(),
                row("Auth/RoleGet", ROOT,
                        client -> AuthRoleGetRequest.newBuilder().setRole(USER)).takingLong(),
                row("Auth/UserRevokeRole", ROOT, client -> AuthUserRevokeRoleRequest.newBuilder()
                        .setName(USER).setRole(name(client))),
                row("Auth/RoleRevokePermission", ROOT, client -> AuthRoleRevokePermissionRequest
                        .newBuilder().setRole(USER).setKey(text(name(client)))),
                row("Auth/UserDelete", ROOT,
                        client -> AuthUserDeleteRequest.newBuilder().setName(name(client))),
                row("Auth/RoleDelete", ROOT,
                        client -> AuthRoleDeleteRequest.newBuilder().setRole(name(client))))
                .map(row -> row.orRefused("name not found|not granted|revision of auth store"))
                .toList();
    }

    /// The call that deletes all keys and returns their previous values.
    Row deletion() {
        return row("KV/DeleteRange", NOBODY, client ->
                DeleteRangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setPrevKv(true));
    }

    private static Row row(String method, String user, IntFunction<Message.Builder> request) {
        return Row.of("etcdserverpb." + method, user, request);
    }

    /// The call of a method whose request has no field that makes it more expensive.
    private static Row empty(String method, String user) {
        return row(method, user, client -> Empty.newBuilder());
    }

    private static Row stream(String method, IntFunction<List<Message>> requests) {
        return new Row("etcdserverpb." + method, USER, requests, Integer.MAX_VALUE, false, "");
    }

    private static RangeRequest.Builder everything() {
        return RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL);
    }

    private static RangeRequest.Builder prefix(String folder) {
        return RangeRequest.newBuilder().setKey(text(folder))
                .setRangeEnd(text(folder.replace('/', '0')));
    }

    private static RangeRequest.Builder large(int number) {
        return RangeRequest.newBuilder().setKey(text("large/" + number % LARGE_VALUES));
    }

    private static ByteString election(int client) {
        return text("election/" + client);
    }

    private static ByteString value(int client) {
        return VALUE.substring(0, client == 0 ? MEGABYTE : CROWD_BYTES);
    }

    /// A long lock name, shorter than a value because a lock's transaction contains the name
    /// several times.
    private static ByteString lock(int client) {
        return text("lock/" + client).concat(value(client).substring(0, value(client).size() / 8));
    }

    private static String name(int client) {
        return client + PADDING.substring(0, client == 0 ? MEGABYTE : CROWD_BYTES);
    }
}
