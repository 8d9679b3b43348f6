package kv.simulation.member;

import static kv.simulation.member.JudgedRequests.LEASE;
import static kv.simulation.member.LockQueueFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import kv.api.ErrorCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.simulation.member.JudgedRequests.Judged;
import kv.simulation.member.JudgedRequests.Kind;
import kv.simulation.member.PermissionModel.Keys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares a member's decisions with a [PermissionModel], for random roles and requests. With few
/// keys, many ranges cross the edge of the user's rights. [PermissionMatrixTest] has the methods
/// whose permission does not depend on keys.
class RandomPermissionsTest {

    private static final long SEED = Long.getLong("kvd.seed", 1);
    private static final int ROLE_COUNT = 4;
    private static final int REQUESTS_PER_ROUND = 8;

    private final Logger log = Logger.getLogger("kv.member");
    private final RandomGenerator random = new SplittableRandom(SEED);
    private final SimulatedMember world = new SimulatedMember(2, "--client-cert-auth",
            "--election-timeout=50000", "--warning-unary-request-duration=1h");
    private final MemberUsers users = new MemberUsers(world);

    /// Each change of a role would be logged.
    @BeforeEach
    void silenceLog() {
        log.setLevel(Level.WARNING);
    }

    @AfterEach
    void restoreLog() {
        log.setLevel(null);
    }

    @ParameterizedTest
    @EnumSource
    void theMemberDecidesLikeTheModel(Kind kind) throws Exception {
        world.start();
        users.connect();
        users.add();
        int rounds = switch (kind) {
            case TXN -> 60;
            case PUT, DELETE, WATCH -> 25;
            default -> 8;
        };
        Set<Boolean> verdicts = new HashSet<>();
        for (int round = 0; round < rounds; round++) {
            PermissionModel bob = grantRoles();
            for (int i = 0; i < REQUESTS_PER_ROUND; i++) {
                verdicts.add(compare(kind, new JudgedRequests(random, bob, resetKeys())));
            }
            for (int role = 0; role < ROLE_COUNT; role++) {
                asRoot("Auth/RoleDelete", AuthRoleDeleteRequest.newBuilder().setRole("r" + role));
            }
        }
        assertEquals(Set.of(true, false), verdicts);
    }

    /// Makes one request as bob, and returns whether it was allowed.
    private boolean compare(Kind kind, JudgedRequests requests) throws Exception {
        Judged<?> judged = kind.maker.apply(requests);
        MessageLite request = judged.request().build();
        long before = revision();
        String error = users.call(kind.method, request, new ServedCall(world, "", "bob"));
        String denial =
                kind == Kind.OBSERVE ? ServedCall.NO_MESSAGE : ErrorCode.PERMISSION_DENIED.text();
        assertTrue(
                judged.allowed() ? error.isEmpty() : error.endsWith(denial) && revision() == before,
                () -> "seed %d: bob %s, the lease has %s, and the error is '%s' for %s"
                        .formatted(SEED, requests.user(), requests.leased(), error, request));
        return judged.allowed();
    }

    /// Creates roles with one permission each, and grants most of them to bob.
    private PermissionModel grantRoles() throws Exception {
        var bob = new PermissionModel();
        for (int i = 0; i < ROLE_COUNT; i++) {
            String role = "r" + i;
            Keys keys = JudgedRequests.keys(random);
            Permission.Type type = Permission.Type.forNumber(random.nextInt(3));
            asRoot("Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName(role));
            asRoot("Auth/RoleGrantPermission", AuthRoleGrantPermissionRequest.newBuilder()
                    .setName(role).setPerm(Permission.newBuilder().setPermType(type)
                            .setKey(text(keys.first())).setRangeEnd(text(keys.end()))));
            if (random.nextInt(6) > 0) {
                asRoot("Auth/UserGrantRole",
                        AuthUserGrantRoleRequest.newBuilder().setUser("bob").setRole(role));
                bob.grant(type, keys);
            }
        }
        return bob;
    }

    /// Gives the elections their leaders and the lease new keys, which it returns.
    private List<Keys> resetKeys() throws Exception {
        // Fails if there is no lease yet, or bob has revoked it.
        users.call("etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(LEASE).build(), rootCall());
        asRoot("Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(1_000_000));
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        List<Keys> leased = new ArrayList<>();
        for (String letter : PermissionModel.LETTERS) {
            puts.addSuccess(put(letter + JudgedRequests.ELECTED + "/1", 0));
            if (random.nextInt(4) == 0) {
                puts.addSuccess(put(letter, LEASE));
                leased.add(Keys.only(letter));
            }
        }
        asRoot("KV/Txn", puts);
        return leased;
    }

    private static RequestOp.Builder put(String key, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(text(key)).setLease(lease));
    }

    private long revision() {
        return world.member().state().store().view().revision();
    }

    private void asRoot(String method, MessageLite.Builder request) throws Exception {
        assertEquals("", users.call("etcdserverpb." + method, request.build(), rootCall()));
    }

    private ServedCall rootCall() {
        return new ServedCall(world, "", "root");
    }
}
