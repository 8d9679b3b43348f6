package kv.integration.drill;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthStatusRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.UnlockRequest;
import kv.integration.wire.RandomRequests;

/// Random calls of all services, by users with limited rights, to any member. Their responses may
/// be errors; what they do to the members is checked by [AgreementCheck].
final class DrillCalls {

    /// The users with limited rights. Each starts with the role of the same name.
    private static final List<String> USERS = List.of("writer", "reader", "half");
    private static final int KEY_COUNT = 24;
    private static final int FIRST_LEASE_ID = 1000;
    private static final int LEASE_COUNT = 6;
    private static final int LEASE_TTL_SECONDS = 10_000;
    private static final int MAX_REQUEST_BYTES = 100_000;
    private static final int LOGGED_CHARACTERS = 1000;

    private final DrilledCluster cluster;
    private final DrillClient client;
    private final SplittableRandom random;
    private final RandomRequests requests;
    private boolean alarmRaised;

    DrillCalls(DrilledCluster cluster, long seed) {
        this.cluster = cluster;
        this.client = cluster.client;
        this.random = new SplittableRandom(seed);
        this.requests = new RandomRequests(seed, true);
    }

    /// Creates the users, their roles and some leases.
    void prepare() throws IOException {
        DrilledMember at = cluster.voters().getFirst();
        for (String user : Stream.concat(Stream.of(DrillClient.ROOT), USERS.stream()).toList()) {
            addUser(at, user);
            sendAsRoot(at, AuthRoleAddRequest.newBuilder().setName(user).build());
            sendAsRoot(at, grantRole(user, user));
        }
        sendAsRoot(at, grant("writer", Permission.Type.WRITE, "k/", "k0"));
        sendAsRoot(at, grant("reader", Permission.Type.READ, "k/", "k0"));
        sendAsRoot(at, grant("half", Permission.Type.READWRITE, "k/", "k/m"));
        for (int i = 0; i < LEASE_COUNT / 2; i++) {
            sendAsRoot(at, LeaseGrantRequest.newBuilder().setID(FIRST_LEASE_ID + i)
                    .setTTL(LEASE_TTL_SECONDS).build());
        }
    }

    /// Raises or clears the alarm `NOSPACE`.
    void setNoSpaceAlarm(boolean on) throws IOException {
        DrilledMember at = pick(cluster.voters());
        cluster.journal.logStep((on ? "  raise" : "  clear") + " NOSPACE at " + at);
        sendAsRoot(at, AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE).setMemberID(1)
                .setAction(on ? AlarmRequest.AlarmAction.ACTIVATE
                        : AlarmRequest.AlarmAction.DEACTIVATE).build());
        alarmRaised = on;
    }

    /// Changes one user's password, and sends `count` random calls.
    void send(int count) throws IOException {
        changePassword(pick(cluster.voters()), pick(List.of(DrillClient.ROOT, pick(USERS))));
        for (int i = 0; i < count; i++) {
            cluster.requireAlive();
            DrilledMember at = pick(cluster.servingMembers());
            String user = random.nextInt(3) == 0 ? DrillClient.ROOT : pick(USERS);
            if (alarmRaised && EtcdFault.RIGHTS_IGNORED_DURING_ALARM.affects(at.program)) {
                user = DrillClient.ROOT;
            }
            int kind = random.nextInt(100);
            if (kind < 55) {
                sendRequest(at, user);
            } else if (kind < 78) {
                call(at, user, singleWrite(), Empty.getDefaultInstance());
            } else if (kind < 90) {
                changeUsers(at);
            } else {
                call(at, user, otherServiceRequest(), Empty.getDefaultInstance());
            }
        }
    }

    private void sendRequest(DrilledMember at, String user) throws IOException {
        RandomRequests.Asked asked = requests.next();
        Message request = asked.request();
        if (request.getSerializedSize() > MAX_REQUEST_BYTES) {
            return;
        }
        if (request instanceof TxnRequest txn
                && EtcdFault.RANGE_CHECKED_BY_ONE_MEMBER.affects(at.program)) {
            request = txn.toBuilder().clearSuccess().clearFailure()
                    .addAllSuccess(nestRanges(txn.getSuccessList()))
                    .addAllFailure(nestRanges(txn.getFailureList())).build();
        }
        call(at, user, request, asked.like()).ifPresent(response -> {
            var header = (ResponseHeader) response.getField(
                    response.getDescriptorForType().findFieldByName("header"));
            requests.answered(asked, header.getRevision());
        });
    }

    /// Wraps each range in a nested transaction, because all etcd members check a nested range.
    private static List<RequestOp> nestRanges(List<RequestOp> operations) {
        return operations.stream().map(op -> op.hasRequestRange() ? nested(op) : op).toList();
    }

    private static RequestOp nested(RequestOp operation) {
        return RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addSuccess(operation)).build();
    }

    /// A transaction with one write, so that a single rule decides whether it is permitted.
    private TxnRequest singleWrite() {
        RequestOp.Builder write = RequestOp.newBuilder();
        if (random.nextInt(5) == 0) {
            write.getRequestDeleteRangeBuilder().setKey(bytes(key()))
                    .setPrevKv(random.nextBoolean());
        } else {
            write.getRequestPutBuilder().setKey(bytes(key())).setPrevKv(random.nextBoolean())
                    .setLease(random.nextBoolean() ? lease() : 0);
        }
        return TxnRequest.newBuilder()
                .addSuccess(random.nextBoolean() ? nested(write.build()) : write.build()).build();
    }

    private void changeUsers(DrilledMember at) throws IOException {
        String user = pick(USERS);
        String role = pick(USERS);
        switch (random.nextInt(8)) {
            case 0 -> {
                sendAsRoot(at, AuthUserDeleteRequest.newBuilder().setName(user).build());
                client.passwords().remove(user);
                addUser(at, user);
                sendAsRoot(at, grantRole(user, user));
            }
            case 1 -> sendAsRoot(at, grantRole(user, "extra"));
            case 2 -> sendAsRoot(at,
                    AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole("extra").build());
            case 3 -> sendAsRoot(at, AuthRoleDeleteRequest.newBuilder().setRole("extra").build());
            case 4 -> sendAsRoot(at, AuthRoleAddRequest.newBuilder().setName("extra").build());
            case 5 -> sendAsRoot(at, AuthRoleRevokePermissionRequest.newBuilder().setRole(role)
                    .setKey(bytes(key())).build());
            default -> sendAsRoot(at, grant(random.nextBoolean() ? role : "extra",
                    Permission.Type.forNumber(random.nextInt(3)), key(),
                    random.nextBoolean() ? key() : ""));
        }
    }

    /// A random request of another service, such as a lock or a watch. Each lock or election always
    /// uses the same lease, so that no call waits for another.
    private Message otherServiceRequest() {
        long lease = lease();
        ByteString name = bytes("k/lock" + lease);
        return switch (random.nextInt(8)) {
            case 0 -> LockRequest.newBuilder().setName(name).setLease(lease).build();
            case 1 -> UnlockRequest.newBuilder()
                    .setKey(name.concat(bytes("/" + Long.toHexString(lease)))).build();
            case 2 -> CampaignRequest.newBuilder().setName(name).setLease(lease)
                    .setValue(bytes(key())).build();
            case 3 -> WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                    .setKey(bytes(key())).setStartRevision(1).setPrevKv(true)).build();
            case 4 -> LeaseKeepAliveRequest.newBuilder().setID(lease).build();
            case 5 -> DefragmentRequest.getDefaultInstance();
            case 6 -> AuthStatusRequest.getDefaultInstance();
            default -> MemberListRequest.newBuilder().setLinearizable(true).build();
        };
    }

    private void addUser(DrilledMember at, String user) throws IOException {
        String password = password();
        Message request =
                AuthUserAddRequest.newBuilder().setName(user).setPassword(password).build();
        logCall(at, DrillClient.ROOT, request, "until it is answered");
        cluster.sendUntilAnswered(at, request, "user name already exists");
        client.passwords().put(user, password);
    }

    /// Changes a password. After an undecided change, root may have either password, so
    /// "authentication failed" counts as done.
    private void changePassword(DrilledMember at, String user) throws IOException {
        String password = password();
        Message request = AuthUserChangePasswordRequest.newBuilder().setName(user)
                .setPassword(password).build();
        logCall(at, DrillClient.ROOT, request, "until it is answered");
        cluster.sendUntilAnswered(at, request, "authentication failed");
        client.passwords().put(user, password);
    }

    /// Repeats a request of root until it succeeds or is refused.
    private void sendAsRoot(DrilledMember at, Message request) throws IOException {
        logCall(at, DrillClient.ROOT, request, cluster.callUntilAnswered(at + " answers", () -> {
            try {
                client.send(at, request);
                return "done";
            } catch (StatusRuntimeException failure) {
                if (DrillClient.isUndecided(failure)) {
                    throw failure;
                }
                return failure.getMessage();
            }
        }));
    }

    private Optional<Message> call(DrilledMember at, String user, Message request, Message like)
            throws IOException {
        try {
            Message response = client.call(at, user, request, like);
            logCall(at, user, request, "done");
            return Optional.of(response);
        } catch (StatusRuntimeException failure) {
            logCall(at, user, request, failure.getMessage());
            return Optional.empty();
        }
    }

    private void logCall(DrilledMember at, String user, Message request, String outcome)
            throws IOException {
        String text = MemberFacts.singleLine(request);
        cluster.journal.logCall("%s at %s: %s %s: %s".formatted(user, at,
                request.getDescriptorForType().getName(),
                text.substring(0, Math.min(text.length(), LOGGED_CHARACTERS)), outcome));
    }

    private static Message grantRole(String user, String role) {
        return AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build();
    }

    private static Message grant(String role, Permission.Type type, String key, String end) {
        return AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(Permission
                .newBuilder().setPermType(type).setKey(bytes(key)).setRangeEnd(bytes(end))).build();
    }

    private String password() {
        return "secret " + random.nextInt(1_000_000);
    }

    private String key() {
        return "k/" + (char) ('a' + random.nextInt(KEY_COUNT));
    }

    private long lease() {
        return FIRST_LEASE_ID + random.nextInt(LEASE_COUNT);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
