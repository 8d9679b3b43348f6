package kv.member.service.auth;

import java.util.Optional;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.store.auth.Account;
import kv.store.auth.AuthState;

/// The entries with which [InitialAuth] turns authentication on, in their order.
enum InitialAuthStep {
    ADD_USER, ADD_ROLE, GRANT_ROLE, ENABLE;

    /// The step that is due. Empty if authentication is on, or if users and roles have seen any
    /// other change since the baseline, such as `auth disable`: the auth revision is then higher
    /// than the earlier steps explain.
    static Optional<InitialAuthStep> next(AuthState users, AuthBaseline baseline) {
        InitialAuthStep step = firstMissing(users);
        boolean hasSkippedRole = baseline.hasRootRole() && step.compareTo(ADD_ROLE) > 0;
        long explained = baseline.revision() + step.ordinal() - (hasSkippedRole ? 1 : 0);
        return Optional.of(step).filter(next -> !users.enabled() && users.revision() == explained);
    }

    private static InitialAuthStep firstMissing(AuthState users) {
        Optional<Account> user = users.account(Account.ROOT);
        if (user.isEmpty()) {
            return ADD_USER;
        }
        if (users.role(Account.ROOT).isEmpty()) {
            return ADD_ROLE;
        }
        return user.get().root() ? ENABLE : GRANT_ROLE;
    }

    InternalRaftRequest.Builder command(String passwordHash) {
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        return switch (this) {
            case ADD_USER -> command.setAuthUserAdd(AuthUserAddRequest.newBuilder()
                    .setName(Account.ROOT).setHashedPassword(passwordHash));
            case ADD_ROLE -> command.setAuthRoleAdd(
                    AuthRoleAddRequest.newBuilder().setName(Account.ROOT));
            case GRANT_ROLE -> command.setAuthUserGrantRole(AuthUserGrantRoleRequest.newBuilder()
                    .setUser(Account.ROOT).setRole(Account.ROOT));
            case ENABLE -> command.setAuthEnable(AuthEnableRequest.getDefaultInstance());
        };
    }
}
