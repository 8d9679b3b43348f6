package kv.integration.memory;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.pb.v3electionpb.LeaderKey;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.LeaderResponse;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.ServerProgram;

/// Members with little memory. Clients use the first one. Used by one thread.
final class LowMemoryCluster implements CostliestCalls.ClusterFacts, AutoCloseable {

    static final int ELECTION_TIMEOUT_MS = 3000;

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30L * Await.TIMEOUT_FACTOR);

    private final ProcessCluster cluster;
    private final ReservedPorts ports = new ReservedPorts();
    private final URI learnerPeerUrl = ports.reserveUrl();
    /// Cached responses about the cluster, by method; cleared before each [CallSpec] is sent.
    private final Map<String, Object> cachedResponses = new HashMap<>();
    private boolean authEnabled;

    /// Starts the members.
    ///
    /// @param wrapper a command that runs its arguments; `{}` stands for the member's name
    LowMemoryCluster(Path directory, int size, long megabytes, int processors, List<String> wrapper)
            throws IOException {
        // The members share their processors with hundreds of clients.
        cluster = new ProcessCluster(directory, "--election-timeout", ELECTION_TIMEOUT_MS,
                "--bcrypt-cost=4", "--memory-limit", megabytes + "m",
                "--quota-backend-bytes", 1L << 40, "--snapshot-count=100",
                "--snapshot-catchup-entries=10").add(size, ServerProgram.KVD);
        for (ProcessMember member : members()) {
            member.launchedBy(kvd -> kvd.withProcessors(processors).wrappedBy(
                    wrapper.stream().map(word -> word.replace("{}", member.name())).toList()));
        }
        start();
    }

    /// Starts the members that do not run, and waits until they serve clients.
    void start() throws IOException {
        cluster.start();
    }

    List<ProcessMember> members() {
        return cluster.members();
    }

    ProcessMember first() {
        return cluster.member(1);
    }

    /// Fails with the log of a member that has ended.
    void requireAlive() {
        for (ProcessMember member : members()) {
            if (!member.isRunning()) {
                throw new AssertionError(member.name() + " has ended with code "
                        + member.process().awaitExit() + "; it logged\n"
                        + member.process().tail());
            }
        }
    }

    void addUsers() throws IOException {
        for (String name : List.of(CostliestCalls.ROOT, CostliestCalls.USER)) {
            sendAsRoot("Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName(name));
            sendAsRoot("Auth/UserAdd",
                    AuthUserAddRequest.newBuilder().setName(name).setPassword(name));
            sendAsRoot("Auth/UserGrantRole",
                    AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
        }
        ByteString all = ByteString.copyFrom(new byte[1]);
        sendAsRoot("Auth/RoleGrantPermission", AuthRoleGrantPermissionRequest.newBuilder()
                .setName(CostliestCalls.USER).setPerm(Permission.newBuilder().setKey(all)
                        .setRangeEnd(all).setPermType(Permission.Type.READWRITE)));
    }

    void enableAuth() throws IOException {
        sendAsRoot("Auth/AuthEnable", Empty.newBuilder());
        authEnabled = true;
    }

    void disableAuth() throws IOException {
        sendAsRoot("Auth/AuthDisable", Empty.newBuilder());
        authEnabled = false;
    }

    /// Returns the token of a call's user, and clears the cached responses about the cluster.
    String prepare(CallSpec row) throws IOException {
        cachedResponses.clear();
        return token(row.user());
    }

    private String token(String user) throws IOException {
        return !authEnabled || user.isEmpty() ? "" : send("etcdserverpb.Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName(user).setPassword(user),
                AuthenticateResponse.getDefaultInstance(), "").getToken();
    }

    void disarmAlarms() throws IOException {
        for (AlarmMember alarm : callAsRoot("etcdserverpb.Maintenance/Alarm",
                AlarmRequest.newBuilder(), AlarmResponse.getDefaultInstance()).getAlarmsList()) {
            sendAsRoot("Maintenance/Alarm", AlarmRequest.newBuilder().setAlarm(alarm.getAlarm())
                    .setMemberID(alarm.getMemberID())
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE));
        }
    }

    void sendAsRoot(String method, Message.Builder request) throws IOException {
        callAsRoot("etcdserverpb." + method, request, Empty.getDefaultInstance());
    }

    private <M extends Message> M callAsRoot(String method, Message.Builder request, M like)
            throws IOException {
        return send(method, request, like, token(CostliestCalls.ROOT));
    }

    /// Repeats a call while the member refuses it as overloaded by the crowd's calls.
    private <M extends Message> M send(
            String method, Message.Builder request, M like, String token) throws IOException {
        AtomicReference<M> response = new AtomicReference<>();
        Await.until(method + " is answered", () -> {
            try {
                response.set(first().rpc()
                        .serverStreaming(method, request.build(), like, token, CALL_TIMEOUT)
                        .next());
            } catch (StatusRuntimeException refused) {
                requireAlive();
                if (!OverloadErrors.isBusy(refused.getStatus())) {
                    throw refused;
                }
            }
            return response.get() != null;
        });
        return response.get();
    }

    /// Calls as root and caches the response, so that all clients of a [CallSpec] share one call.
    private <M extends Message> M cachedCall(
            String method, Message.Builder request, M like, Class<M> type) {
        Supplier<M> asking = () -> {
            try {
                return callAsRoot(method, request, like);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        return type.cast(cachedResponses.computeIfAbsent(method, unused -> asking.get()));
    }

    private StatusResponse status() {
        return cachedCall("etcdserverpb.Maintenance/Status", Empty.newBuilder(),
                StatusResponse.getDefaultInstance(), StatusResponse.class);
    }

    @Override
    public long revision() {
        return status().getHeader().getRevision();
    }

    @Override
    public long leaderId() {
        return status().getLeader();
    }

    @Override
    public long learnerId() {
        return cachedCall("etcdserverpb.Cluster/MemberList", Empty.newBuilder(),
                MemberListResponse.getDefaultInstance(), MemberListResponse.class)
                .getMembersList().stream().filter(listed -> listed.getIsLearner())
                .mapToLong(listed -> listed.getID()).findFirst().orElse(1);
    }

    @Override
    public String learnerUrl() {
        return learnerPeerUrl.toString();
    }

    @Override
    public LeaderKey electionLeaderKey(ByteString election) {
        KeyValue key = cachedCall("v3electionpb.Election/Leader",
                LeaderRequest.newBuilder().setName(election),
                LeaderResponse.getDefaultInstance(), LeaderResponse.class).getKv();
        return LeaderKey.newBuilder().setName(election).setKey(key.getKey())
                .setRev(key.getCreateRevision()).setLease(key.getLease()).build();
    }

    @Override
    public void close() {
        cluster.close();
        ports.close();
    }
}
