package kv.member.consensus.apply;

import java.util.List;
import java.util.Objects;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.pb.etcdserverpb.InternalAuthenticateRequest;
import kv.api.spi.authentication.Identity;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.log.Log;
import kv.member.service.auth.token.Login;
import kv.store.auth.Account;
import kv.store.auth.AuthState;

/// Commands that change users and roles. Besides changing the tables, they invalidate the tokens of
/// users who were deleted or whose password changed, and write etcd's log messages. Confined to
/// `kvd-apply`.
final class UserCommands {

    private static final Log LOG = Log.of(UserCommands.class);

    private UserCommands() {
    }

    /// Issues a token for a user who logs in. The member that proposed the command has checked the
    /// password.
    static Login logIn(ReplicatedState state, InternalAuthenticateRequest request) {
        AuthState users = state.txn().users();
        if (!users.enabled()) {
            throw new KvException(ErrorCode.AUTH_NOT_ENABLED);
        }
        users.account(request.getName()).filter(user -> !user.withoutPassword())
                .orElseThrow(() -> new KvException(ErrorCode.AUTH_FAILED));
        long index = state.txn().index();
        state.tokens().issue(request.getSimpleToken(), index, request.getName());
        // etcd members accept a token only with the number that their own version gives it.
        boolean before35 = ClusterVersions.before35(state.cluster().membership().version());
        return new Login(request.getSimpleToken(), before35 ? index : index - 1,
                new Identity(request.getName(), users.revision()));
    }

    static void enable(ReplicatedState state) {
        state.txn().userEdits().enable();
        LOG.info("enabled authentication");
    }

    static void disable(ReplicatedState state) {
        state.txn().userEdits().disable();
        state.tokens().forgetAll();
        LOG.info("disabled authentication");
    }

    static void add(ReplicatedState state, AuthUserAddRequest request) {
        state.txn().userEdits().addUser(request.toBuilder().setHashedPassword(hash(
                state, request.getName(), request.getPassword(), request.getHashedPassword()))
                .build());
        LOG.info("added a user", "user-name", request.getName());
    }

    static void delete(ReplicatedState state, String name) {
        List<String> roles = roles(state, name);
        state.txn().userEdits().deleteUser(name);
        state.tokens().forget(name, state.txn().users().revision());
        LOG.info("deleted a user", "user-name", name, "user-roles", roles);
    }

    static void changePassword(ReplicatedState state, AuthUserChangePasswordRequest request) {
        state.txn().userEdits().changePassword(request.toBuilder().setHashedPassword(hash(
                state, request.getName(), request.getPassword(), request.getHashedPassword()))
                .build());
        state.tokens().forget(request.getName(), state.txn().users().revision());
        LOG.info("changed a password of a user", "user-name", request.getName(),
                "user-roles", roles(state, request.getName()));
    }

    private static String hash(ReplicatedState state, String name, String password, String hash) {
        boolean empty = password.isEmpty() && hash.isEmpty();
        return empty && state.cluster().rules().has(ApplyDeviation.EMPTY_PASSWORD_VALID)
                ? state.txn().userEdits().emptyPasswordHash(name) : hash;
    }

    static void grantRole(ReplicatedState state, AuthUserGrantRoleRequest request) {
        state.txn().userEdits().grantRole(request.getUser(), request.getRole());
        LOG.info("granted a role to a user", "user-name", request.getUser(),
                "user-roles", roles(state, request.getUser()),
                "added-role-name", request.getRole());
    }

    static void revokeRole(ReplicatedState state, AuthUserRevokeRoleRequest request) {
        List<String> before = roles(state, request.getName());
        state.txn().userEdits().revokeRole(request.getName(), request.getRole());
        LOG.info("revoked a role from a user", "user-name", request.getName(),
                "old-user-roles", before, "new-user-roles", roles(state, request.getName()),
                "revoked-role-name", request.getRole());
    }

    private static List<String> roles(ReplicatedState state, String user) {
        return state.txn().users().account(user).map(Account::roles).orElse(List.of());
    }

    static void addRole(ReplicatedState state, String name) {
        state.txn().userEdits().addRole(name);
        LOG.info("created a role", "role-name", name);
    }

    static void deleteRole(ReplicatedState state, String name) {
        state.txn().userEdits().deleteRole(name);
        LOG.info("deleted a role", "role-name", name);
    }

    static void grantPermission(ReplicatedState state, AuthRoleGrantPermissionRequest request) {
        if (request.hasPerm() && state.cluster().rules().has(ApplyDeviation.EMPTY_RANGE_GRANTED)) {
            state.txn().userEdits().grantAnyPermission(request);
        } else {
            state.txn().userEdits().grantPermission(request);
        }
        LOG.info("granted/updated a permission to a user", "user-name", request.getName(),
                "permission-name", Objects.toString(request.getPerm().getPermType()),
                "key", request.getPerm().getKey().toStringUtf8(),
                "range-end", request.getPerm().getRangeEnd().toStringUtf8());
    }

    static void revokePermission(ReplicatedState state, AuthRoleRevokePermissionRequest request) {
        state.txn().userEdits().revokePermission(request);
        LOG.info("revoked a permission on range", "role-name", request.getRole(),
                "key", request.getKey().toStringUtf8(),
                "range-end", request.getRangeEnd().toStringUtf8());
    }
}
