package kv.simulation.member;

import static kv.simulation.member.LockQueueFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.LeaderResponse;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests calls that wait in a queue while their credentials age and the users change. The keys
/// `k/1` and `k/2` are ahead of ann's `k/3`, so her call begins a new watch after each change.
class QueueAccessTest {

    private static final ByteString NAME = text("k");
    private static final long TOKEN_LIFE_NS = TimeUnit.SECONDS.toNanos(301);
    private static final long ISSUER_LIFE_SECONDS = 10_000;
    private static final int TURNS = 300;

    @TempDir
    private Path directory;
    private SimulatedMember world;
    private MemberUsers users;

    private enum Proof { SIMPLE_TOKEN, SIGNED_TOKEN, ISSUER_TOKEN, CERTIFICATE }

    private enum CallType { LOCK, CAMPAIGN }

    /// Judges all tokens that the cluster does not know, and so also the cluster's expired ones.
    private static final class Issuer implements Authenticator {

        @Override
        public boolean handles(Credential credential) {
            return credential instanceof Credential.Token
                    && !credential.equals(new Credential.Token("pw"));
        }

        @Override
        public CompletableFuture<Verdict> check(Credential credential) {
            return credential.equals(new Credential.Token("issued"))
                    ? CompletableFuture.completedFuture(
                            new Verdict.Valid("ann", Instant.ofEpochSecond(ISSUER_LIFE_SECONDS)))
                    : CompletableFuture.failedFuture(new IOException("not of this issuer"));
        }
    }

    static Stream<Arguments> allCalls() {
        return calls(Proof.values());
    }

    static Stream<Arguments> callsWithAPassword() {
        return calls(Proof.SIMPLE_TOKEN, Proof.SIGNED_TOKEN);
    }

    private static Stream<Arguments> calls(Proof... proofs) {
        return Stream.of(proofs).flatMap(
                proof -> Stream.of(CallType.values()).map(type -> Arguments.of(proof, type)));
    }

    @AfterEach
    void stop() {
        world.member().state().tokens().stopReloading();
    }

    @ParameterizedTest
    @MethodSource("allCalls")
    void aWaiterOutlivesItsTokenAndChangesOfOtherUsers(Proof proof, CallType type)
            throws Exception {
        ServedCall call = await(type, start(proof));
        world.rest(TOKEN_LIFE_NS);
        deleteUser("bob");
        releaseAll();

        assertEquals("", call.refusal());
        assertEquals(1, queueLength());
    }

    @ParameterizedTest
    @MethodSource("allCalls")
    void aWaiterThatMayNoLongerWriteFailsAndLeavesTheQueue(Proof proof, CallType type)
            throws Exception {
        ServedCall call = await(type, start(proof));
        asRoot("Auth/RoleGrantPermission", AuthRoleGrantPermissionRequest.newBuilder()
                .setName("keys").setPerm(Permission.newBuilder().setPermType(Permission.Type.READ)
                        .setKey(text("k/")).setRangeEnd(text("k0"))));

        assertFailsAndLeaves(call, ErrorCode.PERMISSION_DENIED);
    }

    @ParameterizedTest
    @MethodSource("allCalls")
    void aDeletedUserFailsAndLeavesTheQueue(Proof proof, CallType type) throws Exception {
        ServedCall call = await(type, start(proof));
        deleteUser("ann");

        assertFailsAndLeaves(call, proof == Proof.CERTIFICATE
                ? ErrorCode.PERMISSION_DENIED : ErrorCode.INVALID_AUTH_TOKEN);
    }

    @ParameterizedTest
    @MethodSource("callsWithAPassword")
    void aNewUserOfTheSameNameInheritsNoCall(Proof proof, CallType type) throws Exception {
        ServedCall call = await(type, start(proof));
        deleteUser("ann");
        asRoot("Auth/UserAdd", AuthUserAddRequest.newBuilder().setName("ann").setPassword("pw"));
        asRoot("Auth/UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser("ann").setRole("keys"));

        assertFailsAndLeaves(call, ErrorCode.INVALID_AUTH_TOKEN);
    }

    @ParameterizedTest
    @MethodSource("callsWithAPassword")
    void aNewPasswordEndsTheAccess(Proof proof, CallType type) throws Exception {
        ServedCall call = await(type, start(proof));
        asRoot("Auth/UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder().setName("ann").setPassword("new"));

        assertFailsAndLeaves(call, ErrorCode.INVALID_AUTH_TOKEN);
    }

    @ParameterizedTest
    @EnumSource
    void anIssuersExpiryEndsTheAccessBeforeTheTurnComes(CallType type) throws Exception {
        ServedCall call = await(type, start(Proof.ISSUER_TOKEN));
        world.rest(TimeUnit.SECONDS.toNanos(ISSUER_LIFE_SECONDS));

        assertEquals(2, queueLength());
        assertEquals(ErrorCode.INVALID_AUTH_TOKEN.text(), call.refusal());
    }

    @Test
    void aSignedTokenThatIsOutdatedOnArrivalIsNotKept() throws Exception {
        ServedCall call = start(Proof.SIGNED_TOKEN);
        deleteUser("bob");

        // Without a lease, the first step grants one, which such a token may do.
        assertEquals(ErrorCode.AUTH_OLD_REVISION.text(), users.call(
                "v3lockpb.Lock/Lock", LockRequest.newBuilder().setName(NAME).build(), call));
    }

    @Test
    void aChangeOfUsersJustBeforeACleanUpDoesNotVoidIt() throws Exception {
        ServedCall call = await(CallType.LOCK, start(Proof.SIMPLE_TOKEN));
        users.start("etcdserverpb.Auth/RoleAdd",
                AuthRoleAddRequest.newBuilder().setName("new").build(), rootCall());
        call.leave();

        assertEquals(2, queueLength());
    }

    @ParameterizedTest
    @EnumSource
    void anObserverOutlivesItsTokenButNotItsUser(Proof proof) throws Exception {
        ServedCall call = start(proof).takingAllMessages();
        users.start("v3electionpb.Election/Observe",
                LeaderRequest.newBuilder().setName(NAME).build(), call);
        runUntilIdle();
        world.rest(TOKEN_LIFE_NS);
        deleteUser("bob");
        release("k/1");
        put("k/2");
        put("k/4");
        deleteUser("ann");
        release("k/2");

        assertEquals(List.of("k/1", "k/2", "k/2"), call.messages().stream()
                .map(leader -> ((LeaderResponse) leader).getKv().getKey().toStringUtf8()).toList());
    }

    /// Starts a member, and returns a call of ann that has not begun.
    private ServedCall start(Proof proof) throws Exception {
        String tokens = proof != Proof.SIGNED_TOKEN ? "simple" : "jwt,sign-method=HS256,priv-key="
                + Files.writeString(directory.resolve("key"), "secret".repeat(8));
        world = new SimulatedMember(2, "--client-cert-auth", "--auth-token", tokens,
                "--warning-unary-request-duration=1h");
        world.start(Map.of("issuer", new Issuer()));
        users = new MemberUsers(world);
        users.connect();
        users.add();
        asRoot("Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setID(3).setTTL(1_000_000));
        put("k/1");
        put("k/2");
        return switch (proof) {
            case SIMPLE_TOKEN, SIGNED_TOKEN -> new ServedCall(world, users.logIn("ann"));
            case ISSUER_TOKEN -> new ServedCall(world, "issued");
            case CERTIFICATE -> new ServedCall(world, "", "ann");
        };
    }

    private ServedCall await(CallType type, ServedCall call) throws Exception {
        if (type == CallType.LOCK) {
            users.start("v3lockpb.Lock/Lock",
                    LockRequest.newBuilder().setName(NAME).setLease(3).build(), call);
        } else {
            users.start("v3electionpb.Election/Campaign",
                    CampaignRequest.newBuilder().setName(NAME).setLease(3).build(), call);
        }
        assertEquals(3, queueLength(), call::refusal);
        assertFalse(call.ended(), call::refusal);
        return call;
    }

    private void assertFailsAndLeaves(ServedCall call, ErrorCode error) throws Exception {
        releaseAll();
        assertEquals(error.text(), call.refusal());
        assertEquals(0, queueLength());
    }

    private void releaseAll() throws Exception {
        release("k/2");
        release("k/1");
    }

    private void release(String key) throws Exception {
        asRoot("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(text(key)));
    }

    private void put(String key) throws Exception {
        asRoot("KV/Put", PutRequest.newBuilder().setKey(text(key)));
    }

    private void deleteUser(String name) throws Exception {
        asRoot("Auth/UserDelete", AuthUserDeleteRequest.newBuilder().setName(name));
    }

    private void asRoot(String method, MessageLite.Builder request) throws Exception {
        assertEquals("", users.call("etcdserverpb." + method, request.build(), rootCall()));
        runUntilIdle();
    }

    private ServedCall rootCall() {
        return new ServedCall(world, "", "root");
    }

    private long queueLength() {
        runUntilIdle();
        return world.member().state().store().view().keyCount();
    }

    private void runUntilIdle() {
        for (int turn = 0; turn < TURNS; turn++) {
            world.turn();
        }
    }
}
