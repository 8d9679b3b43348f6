package kv.member.service.auth;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.Role;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthDisableResponse;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthEnableResponse;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddResponse;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteResponse;
import kv.api.pb.etcdserverpb.AuthRoleGetRequest;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionResponse;
import kv.api.pb.etcdserverpb.AuthRoleListRequest;
import kv.api.pb.etcdserverpb.AuthRoleListResponse;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionResponse;
import kv.api.pb.etcdserverpb.AuthStatusRequest;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserAddResponse;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordResponse;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteResponse;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleResponse;
import kv.api.pb.etcdserverpb.AuthUserListRequest;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleResponse;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.cluster.version.EntryFields;
import kv.member.consensus.command.PendingProposal;
import kv.member.service.ServiceContext;
import kv.store.auth.AccessCheck;
import kv.store.auth.Account;
import kv.store.auth.AuthState;
import kv.store.auth.WiderPermission;
import kv.store.mvcc.ReadView;

/// `etcdserverpb.Auth`. Changes are proposed to the log, and every member checks the caller's
/// permission when it applies them. Queries are linearizable reads. Any thread.
///
/// The log contains only the hash of a password, which is computed before the proposal on another
/// thread. At cluster version 3.4 it also contains the password, because etcd 3.4 reads no hash.
public final class ReplicatedAuth implements AuthService {

    private static final Permission EVERYTHING = Permission.newBuilder()
            .setPermType(Permission.Type.READWRITE)
            .setRangeEnd(ByteString.copyFrom(new byte[1])).build();

    private final ServiceContext context;
    private final Passwords passwords;
    private final Logins logins;
    private final MemberSurvey survey;

    /// @param logins handles `Authenticate`
    /// @param survey knows the version that all members understand
    public ReplicatedAuth(
            ServiceContext context, Passwords passwords, Logins logins, MemberSurvey survey) {
        this.context = context;
        this.passwords = passwords;
        this.logins = logins;
        this.survey = survey;
    }

    private <M extends MessageLite> void change(CallContext call,
            InternalRaftRequest.Builder command, Reply<M> reply,
            Function<ResponseHeader, M> response) {
        propose(call, command, reply, () -> reply.complete(response.apply(context.header())));
    }

    /// @param respond runs if the command was applied without an error
    private void propose(CallContext call, InternalRaftRequest.Builder command, Reply<?> reply,
            Runnable respond) {
        context.proposer().propose(call, command, new PendingProposal.Waiter() {
            @Override
            public void applied(Object result) {
                respond.run();
            }

            @Override
            public void refused(KvException refusal) {
                reply.fail(refusal);
            }
        });
    }

    /// Responds to a query from the latest state.
    ///
    /// @param allowed throws if the caller may not make this query
    private <M extends MessageLite> void ask(CallContext call, Reply<M> reply,
            Consumer<AccessCheck> allowed, Answer<M> answer) {
        Supplier<M> response = () -> {
            ReadView view = context.view().get();
            allowed.accept(view.access(context.callers().identify(call)));
            return answer.of(view.users(), context.headers().at(view.revision()));
        };
        context.reads().linearizable(call, () -> {
            try {
                // The response is built again when it has memory, so a call that waits holds none.
                int sizeBytes = response.get().getSerializedSize();
                context.pool().memory().reserve(call, sizeBytes, budget -> {
                    reply.complete(response.get());
                    budget.close();
                }, reply::fail);
            } catch (KvException refusal) {
                reply.fail(refusal);
            }
        }, reply::fail);
    }

    @FunctionalInterface
    private interface Answer<M> {

        M of(AuthState users, ResponseHeader header);
    }

    /// Asks the members for their releases first, because some must not run with authentication.
    @Override
    public void authEnable(
            CallContext call, AuthEnableRequest request, Reply<AuthEnableResponse> reply) {
        after(survey.ask(), call, reply, () -> change(call,
                InternalRaftRequest.newBuilder().setAuthEnable(request), reply,
                header -> AuthEnableResponse.newBuilder().setHeader(header).build()));
    }

    @Override
    public void authDisable(
            CallContext call, AuthDisableRequest request, Reply<AuthDisableResponse> reply) {
        change(call, InternalRaftRequest.newBuilder().setAuthDisable(request), reply,
                header -> AuthDisableResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void authStatus(
            CallContext call, AuthStatusRequest request, Reply<AuthStatusResponse> reply) {
        ask(call, reply, anybody -> { }, (users, header) -> AuthStatusResponse.newBuilder()
                .setHeader(header).setEnabled(users.enabled()).setAuthRevision(users.revision())
                .build());
    }

    @Override
    public void authenticate(
            CallContext call, AuthenticateRequest request, Reply<AuthenticateResponse> reply) {
        logins.logIn(call, request, reply);
    }

    @Override
    public void userAdd(
            CallContext call, AuthUserAddRequest request, Reply<AuthUserAddResponse> reply) {
        AuthUserAddRequest.Builder added =
                request.toBuilder().clearPassword().clearHashedPassword();
        Runnable add = () -> change(call, InternalRaftRequest.newBuilder().setAuthUserAdd(added),
                reply, header -> AuthUserAddResponse.newBuilder().setHeader(header).build());
        if (request.getOptions().getNoPassword()) {
            add.run();
        } else {
            hash(call, request.getPassword(), reply, hash -> {
                added.setHashedPassword(hash).setPassword(forEtcd34(request.getPassword()));
                add.run();
            });
        }
    }

    /// Changes a password. If the request contains an empty password, its hash is stored unchanged.
    /// That hash is usually empty too, and then the user cannot log in with a password.
    @Override
    public void userChangePassword(CallContext call, AuthUserChangePasswordRequest request,
            Reply<AuthUserChangePasswordResponse> reply) {
        AuthUserChangePasswordRequest.Builder changed = request.toBuilder().clearPassword();
        Runnable change = () -> change(call,
                InternalRaftRequest.newBuilder().setAuthUserChangePassword(changed), reply,
                header -> AuthUserChangePasswordResponse.newBuilder().setHeader(header).build());
        if (request.getPassword().isEmpty()) {
            change.run();
        } else {
            hash(call, request.getPassword(), reply, hash -> {
                changed.setHashedPassword(hash).setPassword(forEtcd34(request.getPassword()));
                change.run();
            });
        }
    }

    private String forEtcd34(String password) {
        return survey.oldestVersion().filter(EntryFields.ETCD_34::equals).isPresent()
                ? password : "";
    }

    /// Hashes a password. If the cluster is too new to have a version, asks its members as well,
    /// because the form of the entry depends on them.
    private void hash(
            CallContext call, String password, Reply<?> reply, Consumer<String> hashed) {
        CompletableFuture<?> asked = survey.oldestVersion().isEmpty()
                ? survey.ask() : CompletableFuture.completedFuture(null);
        passwords.hash(password, hash -> after(asked, call, reply, () -> hashed.accept(hash)));
    }

    private static void after(
            CompletableFuture<?> asked, CallContext call, Reply<?> reply, Runnable next) {
        asked.thenRun(() -> call.loop().execute(() -> {
            try {
                next.run();
            } catch (KvException refusal) {
                reply.fail(refusal);
            }
        }));
    }

    @Override
    public void userDelete(
            CallContext call, AuthUserDeleteRequest request, Reply<AuthUserDeleteResponse> reply) {
        change(call, InternalRaftRequest.newBuilder().setAuthUserDelete(request), reply,
                header -> AuthUserDeleteResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userGet(
            CallContext call, AuthUserGetRequest request, Reply<AuthUserGetResponse> reply) {
        ask(call, reply, access -> access.user(request.getName()), (users, header) -> {
            Account account = users.account(request.getName())
                    .orElseThrow(() -> new KvException(ErrorCode.USER_NOT_FOUND));
            return AuthUserGetResponse.newBuilder()
                    .setHeader(header).addAllRoles(account.roles()).build();
        });
    }

    @Override
    public void userList(
            CallContext call, AuthUserListRequest request, Reply<AuthUserListResponse> reply) {
        ask(call, reply, AccessCheck::root, (users, header) -> AuthUserListResponse.newBuilder()
                .setHeader(header).addAllUsers(users.userNames()).build());
    }

    @Override
    public void userGrantRole(CallContext call, AuthUserGrantRoleRequest request,
            Reply<AuthUserGrantRoleResponse> reply) {
        change(call, InternalRaftRequest.newBuilder().setAuthUserGrantRole(request), reply,
                header -> AuthUserGrantRoleResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void userRevokeRole(CallContext call, AuthUserRevokeRoleRequest request,
            Reply<AuthUserRevokeRoleResponse> reply) {
        change(call, InternalRaftRequest.newBuilder().setAuthUserRevokeRole(request), reply,
                header -> AuthUserRevokeRoleResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleAdd(
            CallContext call, AuthRoleAddRequest request, Reply<AuthRoleAddResponse> reply) {
        change(call, InternalRaftRequest.newBuilder().setAuthRoleAdd(request), reply,
                header -> AuthRoleAddResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleDelete(
            CallContext call, AuthRoleDeleteRequest request, Reply<AuthRoleDeleteResponse> reply) {
        change(call, InternalRaftRequest.newBuilder().setAuthRoleDelete(request), reply,
                header -> AuthRoleDeleteResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void roleGet(
            CallContext call, AuthRoleGetRequest request, Reply<AuthRoleGetResponse> reply) {
        ask(call, reply, access -> access.role(request.getRole()), (users, header) -> {
            Role role = users.role(request.getRole())
                    .orElseThrow(() -> new KvException(ErrorCode.ROLE_NOT_FOUND));
            return AuthRoleGetResponse.newBuilder().setHeader(header)
                    .addAllPerm(request.getRole().equals(Account.ROOT)
                            ? List.of(EVERYTHING) : role.getKeyPermissionList())
                    .build();
        });
    }

    @Override
    public void roleList(
            CallContext call, AuthRoleListRequest request, Reply<AuthRoleListResponse> reply) {
        ask(call, reply, AccessCheck::root, (users, header) -> AuthRoleListResponse.newBuilder()
                .setHeader(header).addAllRoles(users.roleNames()).build());
    }

    /// Refuses a grant that would leave a [WiderPermission] in force. Apply cannot do that, because
    /// it must store the same role as members of etcd and of earlier releases.
    @Override
    public void roleGrantPermission(CallContext call, AuthRoleGrantPermissionRequest request,
            Reply<AuthRoleGrantPermissionResponse> reply) {
        context.reads().linearizable(call, () -> {
            try {
                ReadView view = context.view().get();
                if (WiderPermission.wouldSurviveGrant(view.users(), request)) {
                    view.access(context.callers().identify(call)).root();
                    throw notNarrowed("the role would keep");
                }
                propose(call, InternalRaftRequest.newBuilder().setAuthRoleGrantPermission(request),
                        reply, () -> confirmGrant(request, reply));
            } catch (KvException refusal) {
                reply.fail(refusal);
            }
        }, reply::fail);
    }

    /// Checks again, because another change of the role may have entered the log first.
    private void confirmGrant(
            AuthRoleGrantPermissionRequest request, Reply<AuthRoleGrantPermissionResponse> reply) {
        if (WiderPermission.hasSurvivedGrant(context.view().get().users(), request)) {
            reply.fail(notNarrowed("the permission was added, but the role also has"));
        } else {
            reply.complete(AuthRoleGrantPermissionResponse.newBuilder()
                    .setHeader(context.header()).build());
        }
    }

    private static KvException notNarrowed(String beginning) {
        return new KvException(StatusCode.FAILED_PRECONDITION, "kvd: " + beginning
                + " a permission for the same range that allows more; run `role revoke-permission`"
                + " for the range, and then `role grant-permission` again");
    }

    @Override
    public void roleRevokePermission(CallContext call, AuthRoleRevokePermissionRequest request,
            Reply<AuthRoleRevokePermissionResponse> reply) {
        change(call, InternalRaftRequest.newBuilder().setAuthRoleRevokePermission(request), reply,
                header -> AuthRoleRevokePermissionResponse.newBuilder()
                        .setHeader(header).build());
    }
}
