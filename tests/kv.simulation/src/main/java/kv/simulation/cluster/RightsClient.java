package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.api.method.Unary;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.UserAddOptions;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.service.AuthService;
import kv.simulation.checker.Rights;

/// Turns authentication on and off, and changes the permissions of the other clients while they
/// work. It ignores the responses, because the model learns each result from the log.
final class RightsClient {

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(120);
    private static final List<String> KEYS = List.of("k0", "k1", "k2", "k3", "t0", "t1");

    private final Cluster cluster;
    private final List<String> users;
    private final SplittableRandom random;
    private final Caller caller;
    private boolean stopped;

    /// @param users the names of the other clients
    RightsClient(Cluster cluster, List<String> users) {
        this.cluster = cluster;
        this.users = users;
        random = cluster.world().random().split();
        caller = new Caller(cluster);
        next();
    }

    /// Makes the client send no more requests.
    void stop() {
        stopped = true;
    }

    private void next() {
        if (!stopped) {
            change(users.get(random.nextInt(users.size())),
                    ByteString.copyFromUtf8(KEYS.get(random.nextInt(KEYS.size()))));
            cluster.world().timeline().after(random.nextLong(PAUSE_NS), this::next);
        }
    }

    private void change(String user, ByteString key) {
        switch (random.nextInt(30)) {
            case 0, 1 -> ask(AuthService::authEnable, AuthEnableRequest.getDefaultInstance());
            case 2 -> ask(AuthService::authDisable, AuthDisableRequest.getDefaultInstance());
            case 3 -> ask(AuthService::userDelete,
                    AuthUserDeleteRequest.newBuilder().setName(user).build());
            case 4 -> ask(AuthService::userRevokeRole,
                    AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(user).build());
            case 5, 6 -> ask(AuthService::roleRevokePermission,
                    AuthRoleRevokePermissionRequest.newBuilder().setRole(user).setKey(key).build());
            case 7, 8, 9, 10 -> create(Rights.ROOT);
            case 11, 12, 13, 14, 15, 16, 17, 18 -> create(user);
            default -> ask(AuthService::roleGrantPermission, AuthRoleGrantPermissionRequest
                    .newBuilder().setName(user).setPerm(Permission.newBuilder()
                            .setPermType(Permission.Type.READWRITE).setKey(key)).build());
        }
    }

    /// Adds a user with its role. The requests may overtake each other; a later attempt then
    /// completes the user.
    private void create(String user) {
        ask(AuthService::userAdd, AuthUserAddRequest.newBuilder().setName(user)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true)).build());
        ask(AuthService::roleAdd, AuthRoleAddRequest.newBuilder().setName(user).build());
        ask(AuthService::userGrantRole,
                AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(user).build());
    }

    private <Q extends MessageLite, R extends MessageLite> void ask(
            Unary.Target<AuthService, Q, R> method, Q request) {
        Machine machine = cluster.anyUp(random);
        if (machine != null) {
            caller.<R>call(machine, (services, call, reply) -> method.serve(
                    services.find(AuthService.class).orElseThrow(), call, request, reply),
                    Caller.Outcome.of(_ -> { }, () -> { }));
        }
    }
}
