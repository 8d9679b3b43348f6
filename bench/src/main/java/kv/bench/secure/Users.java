package kv.bench.secure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthEnableResponse;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserAddResponse;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleResponse;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;

/// The user `root` of a server. Used by one thread.
public final class Users {

    public static final String NAME = "root";
    public static final String PASSWORD = "a password";

    private final AuthService service;

    /// @param service a connection to the server
    public Users(AuthService service) {
        this.service = service;
    }

    /// Adds the user and turns authentication on.
    public void enable() {
        this.<AuthUserAddResponse>await((call, reply) -> service.userAdd(call,
                AuthUserAddRequest.newBuilder().setName(NAME).setPassword(PASSWORD).build(),
                reply));
        this.<AuthUserGrantRoleResponse>await((call, reply) -> service.userGrantRole(call,
                AuthUserGrantRoleRequest.newBuilder().setUser(NAME).setRole(NAME).build(),
                reply));
        this.<AuthEnableResponse>await((call, reply) -> service.authEnable(
                call, AuthEnableRequest.getDefaultInstance(), reply));
    }

    /// Logs in, and returns the metadata for calls of the user.
    public Map<String, String> logIn() {
        return Map.of("token", this.<AuthenticateResponse>await(this::logIn).getToken());
    }

    private void logIn(ClientCall call, AwaitedReply<AuthenticateResponse> reply) {
        service.authenticate(call, AuthenticateRequest.newBuilder()
                .setName(NAME).setPassword(PASSWORD).build(), reply);
    }

    /// Logs in `count` times, with `inFlight` concurrent requests.
    public void logIn(int count, int inFlight) {
        for (int sent = 0; sent < count; sent += inFlight) {
            List<AwaitedReply<AuthenticateResponse>> replies = new ArrayList<>();
            for (int i = 0; i < inFlight; i++) {
                replies.add(new AwaitedReply<>());
                logIn(ClientCall.unlimited(), replies.getLast());
            }
            replies.forEach(AwaitedReply::await);
        }
    }

    private <M extends com.google.protobuf.MessageLite> M await(
            BiConsumer<ClientCall, AwaitedReply<M>> request) {
        AwaitedReply<M> reply = new AwaitedReply<>();
        request.accept(ClientCall.unlimited(), reply);
        return reply.await();
    }
}
