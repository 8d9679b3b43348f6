package kv.simulation.member;

import static kv.simulation.member.LockQueueFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.service.CallGate;
import kv.api.service.MaintenanceService;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests streams of a program that embeds the member, while their tokens age and the users change.
class StreamAccessTest {

    private static final long TOKEN_LIFE_NS = TimeUnit.SECONDS.toNanos(301);
    private static final int TURNS = 300;
    private static final String DENIED =
            "rpc error: code = PermissionDenied desc = etcdserver: permission denied";

    @TempDir
    private Path directory;
    private SimulatedMember world;
    private MemberUsers users;
    /// The keys of the events, the reasons of cancellations, and the status of the stream's end.
    private final List<String> seen = new ArrayList<>();

    private enum Proof { SIMPLE_TOKEN, SIGNED_TOKEN, CERTIFICATE }

    @AfterEach
    void stop() {
        world.member().state().tokens().stopReloading();
    }

    @ParameterizedTest
    @EnumSource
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
    @EnumSource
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

    @Test
    void aLockWaiterWithACertificateOutlivesAuthEnable() throws Exception {
        ServedCall call = start(Proof.CERTIFICATE);
        asRoot("Auth/AuthDisable", AuthDisableRequest.newBuilder());
        put("k/1");
        users.start("v3lockpb.Lock/Lock",
                LockRequest.newBuilder().setName(text("k")).build(), call);
        runUntilIdle();
        asRoot("Auth/AuthEnable", AuthEnableRequest.newBuilder());
        assertFalse(call.ended(), call::refusal);
        asRoot("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(text("k/1")));

        assertEquals("", call.refusal());
    }

    @ParameterizedTest
    @EnumSource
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
                    .setName("ann").setRole("root").build(), new ServedCall(world, "", "root"));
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
                "--bcrypt-cost=4", "--warning-unary-request-duration=1h");
        world.start();
        users = new MemberUsers(world);
        users.connect();
        users.add();
        return callOfAnn(proof);
    }

    private ServedCall callOfAnn(Proof proof) throws Exception {
        return proof == Proof.CERTIFICATE
                ? new ServedCall(world, "", "ann") : new ServedCall(world, users.logIn("ann"));
    }

    private RequestSink<WatchRequest> open(ServedCall call) {
        return world.services().find(WatchService.class).orElseThrow().watch(call, new Responses());
    }

    private void watch(RequestSink<WatchRequest> stream, String key) {
        stream.next(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(text(key))).build());
        runUntilIdle();
    }

    private void put(String key) throws Exception {
        asRoot("KV/Put", PutRequest.newBuilder().setKey(text(key)));
    }

    private void deleteUser(String name) throws Exception {
        asRoot("Auth/UserDelete", AuthUserDeleteRequest.newBuilder().setName(name));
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
        assertEquals("", users.call(
                "etcdserverpb." + method, request.build(), new ServedCall(world, "", "root")));
        runUntilIdle();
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
