package kv.simulation.member;

import static kv.simulation.member.LockQueueFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.EnumSource.Mode.EXCLUDE;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.LeaderResponse;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.service.CallGate;
import kv.api.service.MaintenanceService;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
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

/// Tests calls that wait in a queue, and the watches on which they rest, while their credentials
/// age and the users change. The keys `k/1` and `k/2` are ahead of ann's `k/3`, so her call begins
/// a new watch after each change.
class QueueAccessTest {

    private static final ByteString NAME = text("k");
    private static final long TOKEN_LIFE_NS = TimeUnit.SECONDS.toNanos(301);
    private static final long ISSUER_LIFE_SECONDS = 10_000;
    private static final int TURNS = 300;
    private static final String DENIED =
            "rpc error: code = PermissionDenied desc = etcdserver: permission denied";

    @TempDir
    private Path directory;
    private SimulatedMember world;
    private MemberUsers users;
    /// What a watch stream has sent: keys, reasons of cancellations, and the status of its end.
    private final List<String> seen = new ArrayList<>();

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
        changePassword();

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

    @ParameterizedTest
    @EnumSource(mode = EXCLUDE, names = "ISSUER_TOKEN")
    void aWatchOutlivesItsTokenButNotItsUser(Proof proof) throws Exception {
        watch(open(start(proof)), "k/1");
        world.rest(TOKEN_LIFE_NS);
        deleteUser("bob");
        put("k/1");
        deleteUser("ann");
        put("k/1");

        assertEquals(List.of("k/1", DENIED), seen);
    }

    @ParameterizedTest
    @EnumSource(mode = EXCLUDE, names = "ISSUER_TOKEN")
    void aNewPasswordEndsTheStream(Proof proof) throws Exception {
        watch(open(start(proof)), "k/1");
        changePassword();
        put("k/1");

        assertEquals(List.of("UNAVAILABLE"), seen);
    }

    @Test
    void aNarrowerRoleCancelsOnlyTheWatchersBeyondIt() throws Exception {
        RequestSink<WatchRequest> stream = open(start(Proof.SIMPLE_TOKEN));
        watch(stream, "k/1");
        grantRoot();
        watch(stream, "secret");
        revokeRoot();
        put("secret");
        put("k/1");

        assertEquals(List.of(DENIED, "k/1"), seen);
    }

    @Test
    void aWatchOutlivesAuthDisableButNotAuthEnable() throws Exception {
        RequestSink<WatchRequest> stream = open(start(Proof.CERTIFICATE));
        watch(stream, "k/1");
        asRoot("Auth/AuthDisable", AuthDisableRequest.newBuilder());
        watch(stream, "secret");
        put("k/1");
        asRoot("Auth/AuthEnable", AuthEnableRequest.newBuilder());
        put("secret");

        assertEquals(List.of("k/1", "UNAVAILABLE"), seen);
    }

    @ParameterizedTest
    @EnumSource
    void aWaiterWithACertificateOutlivesAuthEnable(CallType type) throws Exception {
        ServedCall call = start(Proof.CERTIFICATE);
        asRoot("Auth/AuthDisable", AuthDisableRequest.newBuilder());
        await(type, call);
        asRoot("Auth/AuthEnable", AuthEnableRequest.newBuilder());
        assertFalse(call.ended(), call::refusal);
        releaseAll();

        assertEquals("", call.refusal());
    }

    @Test
    void anObserverWithACertificateGetsEachValueOnceAcrossAuthEnable() throws Exception {
        ServedCall call = start(Proof.CERTIFICATE).takingAllMessages();
        asRoot("Auth/AuthDisable", AuthDisableRequest.newBuilder());
        users.start("v3electionpb.Election/Observe",
                LeaderRequest.newBuilder().setName(text("k")).build(), call);
        runUntilIdle();
        put("k/1");
        asRoot("Auth/AuthEnable", AuthEnableRequest.newBuilder());
        put("k/1");

        assertEquals(List.of(1L, 2L, 3L), call.messages().stream()
                .map(leader -> ((LeaderResponse) leader).getKv().getVersion()).toList());
    }

    @ParameterizedTest
    @EnumSource(mode = EXCLUDE, names = "ISSUER_TOKEN")
    void aPluginsStreamOutlivesItsTokenButNotItsRoleOrPassword(Proof proof) throws Exception {
        start(proof);
        grantRoot();
        BooleanSupplier allowed = world.services().find(CallGate.class).orElseThrow()
                .admitLasting(callOfAnn(proof), HashRequest.getDefaultInstance());
        world.rest(TOKEN_LIFE_NS);
        deleteUser("bob");
        assertTrue(allowed.getAsBoolean());
        revokeRoot();
        assertFalse(allowed.getAsBoolean());
        grantRoot();
        assertTrue(allowed.getAsBoolean());
        changePassword();
        assertFalse(allowed.getAsBoolean());
    }

    /// Each turn of delay makes the call arrive at another stage of the withdrawal.
    @Test
    void aSnapshotIsNotTakenAfterAWithdrawalThatOvertookItsCall() throws Exception {
        start(Proof.CERTIFICATE);
        int refusedLate = 0;
        for (int turns = 0; turns < 20; turns++) {
            grantRoot();
            users.start("etcdserverpb.Auth/UserRevokeRole", AuthUserRevokeRoleRequest.newBuilder()
                    .setName("ann").setRole("root").build(), rootCall());
            for (int turn = 0; turn < turns; turn++) {
                world.turn();
            }
            ServedCall call = callOfAnn(Proof.CERTIFICATE);
            call.attempt(() -> world.services().find(MaintenanceService.class).orElseThrow()
                    .snapshot(call, SnapshotRequest.getDefaultInstance(), call.stream()));
            boolean admitted = !call.ended();
            if (users.end(call).equals(ErrorCode.PERMISSION_DENIED.text()) && admitted) {
                refusedLate++;
            }
            runUntilIdle();
        }
        assertTrue(refusedLate > 0);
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
        return callOfAnn(proof);
    }

    private ServedCall callOfAnn(Proof proof) throws Exception {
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

    private RequestSink<WatchRequest> open(ServedCall call) {
        return world.services().find(WatchService.class).orElseThrow().watch(call, new Responses());
    }

    private void watch(RequestSink<WatchRequest> stream, String key) {
        stream.next(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(text(key))).build());
        runUntilIdle();
    }

    private void changePassword() throws Exception {
        asRoot("Auth/UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder().setName("ann").setPassword("new"));
    }

    private void grantRoot() throws Exception {
        asRoot("Auth/UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser("ann").setRole("root"));
    }

    private void revokeRoot() throws Exception {
        asRoot("Auth/UserRevokeRole",
                AuthUserRevokeRoleRequest.newBuilder().setName("ann").setRole("root"));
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

    private final class Responses implements ReplyStream<WatchResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // ignored: this stream is always ready
        }

        @Override
        public void next(WatchResponse response) {
            response.getEventsList()
                    .forEach(event -> seen.add(event.getKv().getKey().toStringUtf8()));
            if (response.getCanceled()) {
                seen.add(response.getCancelReason());
            }
        }

        @Override
        public void complete() {
            seen.add("OK");
        }

        @Override
        public void fail(KvException refusal) {
            seen.add(refusal.status().name());
        }
    }
}
