package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleListRequest;
import kv.api.pb.etcdserverpb.AuthRoleListResponse;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ReservedPorts;
import kv.harness.RpcClient;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sends mutated requests of every writing method to a kvd member beside a member of etcd
/// (Debian's, or `-Dkvd.etcd=PATH`), while each of them leads in turn. Both must stay up, with
/// equal hashes, users and roles. `-Dkvd.seed=N` repeats the random choices.
@Tag("long")
@Tag("any-etcd")
@Timeout(600)
class MutatedRequestsIT {

    private static final int ROUNDS = 6;
    private static final int REQUESTS_PER_ROUND = 400;
    private static final long DEADLINE_MS = 30_000;
    /// A lock or a campaign may wait for an earlier one.
    private static final long WAITING_DEADLINE_MS = 300;
    /// Whatever is not named here counts as writing, so a new method is tested too.
    private static final Pattern NOT_WRITING = Pattern.compile("grpc.health.*|.*/(Range.*|Watch"
            + "|Lease(KeepAlive|TimeToLive|Leases)|.*(List|Get|Status)|Hash.*|Snapshot|Defragment"
            + "|MoveLeader|Leader|Observe)");

    private final long seed = Long.getLong("kvd.seed", System.nanoTime());
    private final RequestMutator mutator = new RequestMutator(seed);
    private final Set<String> decodedMethods = new HashSet<>();
    @AutoClose
    private final ReservedPorts ports = new ReservedPorts();
    @AutoClose
    private ProcessCluster cluster;
    @AutoClose("shutdownNow")
    private ManagedChannel channel;
    private ProcessMember kvd;
    private URI unusedPeerUrl;
    private long comparedRevision = 1;
    private int acceptedCount;

    @Test
    void allMembersStayUpWithEqualData(@TempDir Path directory) throws IOException {
        cluster = new ProcessCluster(directory, "--strict-reconfig-check=false", "--bcrypt-cost=4");
        kvd = cluster.add(ServerProgram.KVD);
        final ProcessMember etcd = cluster.add(ServerProgram.etcd());
        cluster.start().awaitLeader();
        unusedPeerUrl = ports.reserveUrl();
        channel = NettyChannelBuilder.forTarget(kvd.clientUrl().getAuthority()).usePlaintext()
                .build();
        List<Method<?, ?, ?>> methods = writingMethods();
        for (int round = 0; round < ROUNDS; round++) {
            ProcessMember leader = round < ROUNDS / 2 ? etcd : kvd;
            if (!leader.isLeader()) {
                cluster.leader().transferLeadershipTo(leader);
            }
            for (int i = 0; i < REQUESTS_PER_ROUND; i++) {
                send(mutator.oneOf(methods));
            }
            compare(etcd, "seed " + seed + ", round " + round);
        }
        assertEquals(Set.copyOf(methods).size(), decodedMethods.size(), "seed " + seed);
        assertTrue(acceptedCount > ROUNDS * REQUESTS_PER_ROUND / 5, acceptedCount + " accepted");
    }

    /// Transactions have the most fields, so they are listed more often.
    private static List<Method<?, ?, ?>> writingMethods() {
        List<Method<?, ?, ?>> methods = new ArrayList<>();
        for (Method<?, ?, ?> method : Methods.ALL) {
            String name = method.fullName();
            if (!NOT_WRITING.matcher(name).matches()) {
                int weight = name.endsWith("/Txn") ? 20 : name.endsWith("/Put") ? 8 : 1;
                methods.addAll(Collections.nCopies(weight, method));
            }
        }
        return methods;
    }

    private void send(Method<?, ?, ?> method) throws IOException {
        String name = method.fullName();
        var empty = (Message) method.requests().parseFrom(ByteString.EMPTY);
        byte[] request = mutator.next(empty.getDescriptorForType(), usualValues(method));
        long deadlineMs = method.mayIdle() ? WAITING_DEADLINE_MS : DEADLINE_MS;
        try {
            ClientCalls.blockingUnaryCall(channel,
                    MethodDescriptor.newBuilder(new Raw(), new Raw()).setFullMethodName(name)
                            .setType(MethodDescriptor.MethodType.UNARY).build(),
                    CallOptions.DEFAULT.withDeadlineAfter(deadlineMs, TimeUnit.MILLISECONDS),
                    new ByteArrayInputStream(request));
            acceptedCount++;
            decodedMethods.add(name);
        } catch (StatusRuntimeException refusal) {
            if (!refusal.getMessage().contains("unmarshalling")) {
                decodedMethods.add(name);
            }
        }
        assertTrue(cluster.members().stream().allMatch(ProcessMember::isRunning),
                () -> "seed " + seed + ": a member has stopped at or just before " + name + " "
                        + HexFormat.of().formatHex(request) + "\n" + cluster.logs());
        if (name.endsWith("/Alarm")) {
            clearAlarms();
        }
    }

    private Map<String, ?> usualValues(Method<?, ?, ?> method) {
        String name = method.fullName();
        if (name.endsWith("/MemberAdd")) {
            addedMemberIds().forEach(this::removeMember); // a second one would cost the quorum
        }
        if (name.contains("/Member")) {
            return Map.of("peerURLs", unusedPeerUrl.toString(),
                    "ID", addedMemberIds().stream().findFirst().orElse(1L));
        }
        return method.mayIdle() ? Map.of("name", "lock" + acceptedCount)
                : Map.of("TTL", 1_000L, "revision", comparedRevision);
    }

    private List<Long> addedMemberIds() {
        return kvd.rpc().unary("etcdserverpb.Cluster/MemberList",
                        MemberListRequest.getDefaultInstance(),
                        MemberListResponse.getDefaultInstance()).getMembersList().stream()
                .filter(member -> member.getPeerURLsList().contains(unusedPeerUrl.toString()))
                .map(Member::getID).toList();
    }

    private void removeMember(long id) {
        kvd.rpc().unary("etcdserverpb.Cluster/MemberRemove",
                MemberRemoveRequest.newBuilder().setID(id).build(),
                MemberRemoveResponse.getDefaultInstance());
    }

    /// An alarm would refuse most later requests.
    private void clearAlarms() {
        for (AlarmMember raised : alarm(AlarmRequest.newBuilder()).getAlarmsList()) {
            alarm(AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(raised.getMemberID()).setAlarmValue(raised.getAlarmValue()));
        }
    }

    private AlarmResponse alarm(AlarmRequest.Builder request) {
        return kvd.rpc().unary("etcdserverpb.Maintenance/Alarm", request.build(),
                AlarmResponse.getDefaultInstance());
    }

    private void compare(ProcessMember etcd, String when) throws IOException {
        addedMemberIds().forEach(this::removeMember);
        comparedRevision = kvd.rpc().put("marker", when);
        assertEquals(when, etcd.rpc().get("marker"));
        assertTrue(etcd.revision() >= comparedRevision, "etcd has skipped a write, " + when);
        assertEquals(etcd.hashKv(comparedRevision), kvd.hashKv(comparedRevision), when);
        assertEquals(usersAndRoles(etcd.rpc()), usersAndRoles(kvd.rpc()), when);
    }

    private static List<Object> usersAndRoles(RpcClient member) {
        List<Object> found = new ArrayList<>();
        for (String user : member.unary("etcdserverpb.Auth/UserList",
                AuthUserListRequest.getDefaultInstance(),
                AuthUserListResponse.getDefaultInstance()).getUsersList()) {
            found.add(Map.entry(user, member.unary("etcdserverpb.Auth/UserGet",
                    AuthUserGetRequest.newBuilder().setName(user).build(),
                    AuthUserGetResponse.getDefaultInstance()).getRolesList()));
        }
        for (String role : member.unary("etcdserverpb.Auth/RoleList",
                AuthRoleListRequest.getDefaultInstance(),
                AuthRoleListResponse.getDefaultInstance()).getRolesList()) {
            found.add(Map.entry(role, member.unary("etcdserverpb.Auth/RoleGet",
                    AuthRoleGetRequest.newBuilder().setRole(role).build(),
                    AuthRoleGetResponse.getDefaultInstance()).getPermList()));
        }
        return found;
    }

    /// Sends a request's bytes as they are, and ignores the response.
    private record Raw() implements MethodDescriptor.Marshaller<InputStream> {

        @Override
        public InputStream stream(InputStream request) {
            return request;
        }

        @Override
        public InputStream parse(InputStream response) {
            return InputStream.nullInputStream();
        }
    }
}
