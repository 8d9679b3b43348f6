package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import java.util.List;
import kv.api.method.Dispatcher;
import kv.api.method.Route;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;

/// Users of a simulated member. Their calls use the method table, like those of a protocol plugin.
final class MemberUsers {

    private static final int PATIENCE = 20_000;

    private final SimulatedMember world;
    private Dispatcher dispatcher;

    MemberUsers(SimulatedMember world) {
        this.world = world;
    }

    /// Called when the member has started.
    void connect() {
        dispatcher = new Dispatcher(world.services());
    }

    /// Adds root, ann with access to keys under `k/`, and bob without permissions.
    void add() throws Exception {
        world.awaitReady();
        for (String name : List.of("root", "ann", "bob")) {
            call("etcdserverpb.Auth/UserAdd", AuthUserAddRequest.newBuilder()
                    .setName(name).setPassword("pw").build(), "");
        }
        call("etcdserverpb.Auth/RoleAdd",
                AuthRoleAddRequest.newBuilder().setName("keys").build(), "");
        call("etcdserverpb.Auth/RoleGrantPermission", AuthRoleGrantPermissionRequest.newBuilder()
                .setName("keys").setPerm(Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setKey(ByteString.copyFromUtf8("k/"))
                        .setRangeEnd(ByteString.copyFromUtf8("k0"))).build(), "");
        call("etcdserverpb.Auth/UserGrantRole", AuthUserGrantRoleRequest.newBuilder()
                .setUser("ann").setRole("keys").build(), "");
        call("etcdserverpb.Auth/UserGrantRole", AuthUserGrantRoleRequest.newBuilder()
                .setUser("root").setRole("root").build(), "");
        assertEquals("", call("etcdserverpb.Auth/AuthEnable",
                AuthEnableRequest.getDefaultInstance(), ""));
    }

    String logIn(String name) throws Exception {
        ServedCall call = new ServedCall(world, "");
        assertEquals("", call("etcdserverpb.Auth/Authenticate", AuthenticateRequest.newBuilder()
                .setName(name).setPassword("pw").build(), call));
        return ((AuthenticateResponse) call.message()).getToken();
    }

    /// Makes a call and waits for its end.
    ///
    /// @return the error text; empty if the call succeeded
    String call(String method, MessageLite request, String token) throws Exception {
        return call(method, request, new ServedCall(world, token));
    }

    String call(String method, MessageLite request, ServedCall call) throws Exception {
        start(method, request, call);
        return end(call);
    }

    /// Waits until a started call has ended, and returns its error text.
    String end(ServedCall call) {
        for (int turn = 0; turn < PATIENCE && !call.ended(); turn++) {
            world.turn();
        }
        assertTrue(call.ended(), "no answer");
        call.leave();
        return call.refusal();
    }

    /// Starts a call without waiting for its end.
    void start(String method, MessageLite request, ServedCall call) throws Exception {
        start(dispatcher.find(method), request.toByteString(), call);
    }

    private static <Q extends MessageLite, R extends MessageLite> void start(
            Route<Q, R> route, ByteString bytes, ServedCall call)
            throws InvalidProtocolBufferException {
        Q request = route.method().requests().parseFrom(bytes);
        call.attempt(() -> {
            switch (route) {
                case Route.OfUnary<?, Q, R> unary -> unary.call(call, request, call.reply());
                case Route.OfServerStreaming<?, Q, R> streaming ->
                        streaming.call(call, request, call.stream());
                case Route.OfBidirectional<?, Q, R> both ->
                        both.open(call, call.stream()).next(request);
            }
        });
    }
}
