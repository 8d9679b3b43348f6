package kv.junit.inside;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.Reply;
import kv.junit.bridge.ServerHandle;
import kv.server.Kvd;

/// Adapts a running `Kvd` to the interface that the JUnit extension uses. Any thread.
record KvdServerHandle(Kvd kvd) implements ServerHandle {

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
    private static final String ROOT = "root";
    /// The key of a single zero byte. As a range end, it means that the range has no upper bound.
    private static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

    private interface UnaryMethod<Q, R extends MessageLite> {
        void call(CallContext call, Q request, Reply<R> reply);
    }

    @Override
    public CompletableFuture<Void> ready() {
        return kvd.ready();
    }

    @Override
    public URI clientUrl() {
        return kvd.clientUrls().getFirst();
    }

    @Override
    public boolean isLeader() {
        return kvd.isLeader();
    }

    @Override
    public void enableAuthentication(String rootPassword, List<User> users) {
        AuthService auth = kvd.services().find(AuthService.class).orElseThrow();
        addUserAndRole(auth, ROOT, rootPassword);
        for (User user : users) {
            addUserAndRole(auth, user.name(), user.password());
            call(auth::roleGrantPermission, AuthRoleGrantPermissionRequest.newBuilder()
                    .setName(user.name()).setPerm(permission(user.prefix())).build());
        }
        call(auth::authEnable, AuthEnableRequest.getDefaultInstance());
    }

    /// Sends a linearizable read without a user, which waits until all committed entries are
    /// applied. Its refusal is then expected, and ignored.
    @Override
    public void awaitAuthentication() {
        try {
            call(kvd.services().find(KvService.class).orElseThrow()::range,
                    RangeRequest.newBuilder().setKey(ZERO_BYTE).build());
        } catch (KvException e) {
            if (e.status() != StatusCode.INVALID_ARGUMENT) {
                throw e;
            }
        }
    }

    @Override
    public boolean revoke(long leaseId, Optional<String> rootPassword) {
        try {
            call(kvd.services().find(LeaseService.class).orElseThrow()::leaseRevoke,
                    LeaseRevokeRequest.newBuilder().setID(leaseId).build(),
                    rootPassword.map(this::logIn).orElse(Map.of()));
            return true;
        } catch (KvException e) {
            if (e.status() != StatusCode.NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    private Map<String, String> logIn(String rootPassword) {
        return Map.of("token", call(
                kvd.services().find(AuthService.class).orElseThrow()::authenticate,
                AuthenticateRequest.newBuilder().setName(ROOT).setPassword(rootPassword).build())
                .getToken());
    }

    private static void addUserAndRole(AuthService auth, String name, String password) {
        call(auth::userAdd,
                AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build());
        call(auth::roleAdd, AuthRoleAddRequest.newBuilder().setName(name).build());
        call(auth::userGrantRole,
                AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
    }

    private static Permission permission(String prefix) {
        Permission.Builder all = Permission.newBuilder().setPermType(Permission.Type.READWRITE);
        if (prefix.isEmpty()) {
            return all.setKey(ZERO_BYTE).setRangeEnd(ZERO_BYTE).build();
        }
        ByteString key = ByteString.copyFromUtf8(prefix);
        byte[] end = key.toByteArray();
        end[end.length - 1]++; // UTF-8 has no byte 0xff, so this cannot overflow
        return all.setKey(key).setRangeEnd(ByteString.copyFrom(end)).build();
    }

    private static <Q, R extends MessageLite> R call(UnaryMethod<Q, R> method, Q request) {
        return call(method, request, Map.of());
    }

    private static <Q, R extends MessageLite> R call(UnaryMethod<Q, R> method, Q request,
            Map<String, String> metadata) {
        var reply = new AwaitedReply<R>();
        method.call(ClientCall.within(CALL_TIMEOUT).with(metadata), request, reply);
        return reply.await();
    }

    @Override
    public void stop() {
        kvd.close();
    }
}
