package kv.admin.access;

import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.admin.frame.Call;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthDisableRequest;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import kv.api.service.AuthService;
import kv.client.access.AccessWarnings;
import kv.client.call.Caller;
import kv.client.keys.KeyRange;
import kv.client.safety.GraveAction;

/// Changes of users and roles, made by the cluster with the rights of the user. Stateless.
final class AccessChanges {

    private static final String USER = "user";
    private static final String ROLE = "role";
    private static final String PASSWORD = "password";
    private static final String THE_USER = "The user's name.";
    private static final String THE_ROLE = "The role's name.";

    /// What has changed.
    record Changed(String sentence) {
    }

    private AccessChanges() {
    }

    private static String user(Visit visit) {
        return visit.values().text(USER);
    }

    private static String role(Visit visit) {
        return visit.values().text(ROLE);
    }

    private static String password(Visit visit) {
        String password = visit.values().text(PASSWORD);
        if (password.isEmpty()) {
            throw Refusal.invalid("The password is empty.");
        }
        return password;
    }

    private static String withWarning(String sentence, Optional<String> warning) {
        return sentence + warning.map(text -> " " + text).orElse("");
    }

    /// Completes a call that sends one request.
    ///
    /// @param request creates the request
    /// @param sentence says what has changed
    private static <Q extends MessageLite, A extends MessageLite> Call change(
            Call.Draft draft, Caller.Method<AuthService, Q, A> method, Function<Visit, Q> request,
            Function<Visit, String> sentence) {
        return draft.returns(Changed.class, visit -> {
            visit.ask(AuthService.class, method, request.apply(visit));
            return new Changed(sentence.apply(visit));
        });
    }

    static Call addUser() {
        return change(Call.change("access/users/add", "Creates a user.")
                .needs(USER, Type.STRING, THE_USER)
                .needs(PASSWORD, Type.SECRET, "The user's password."),
                AuthService::userAdd, visit -> AuthUserAddRequest.newBuilder()
                        .setName(user(visit)).setPassword(password(visit)).build(),
                visit -> withWarning(user(visit) + " exists now, without any role.",
                        AccessWarnings.ofPassword(password(visit))));
    }

    static Call deleteUser() {
        return change(Call.change("access/users/delete", "Deletes a user.")
                .needs(USER, Type.STRING, THE_USER)
                .confirmedBy(visit -> new Confirmation(
                        GraveAction.DELETE_USER.question(user(visit)), user(visit), List.of())),
                AuthService::userDelete, visit -> AuthUserDeleteRequest.newBuilder()
                        .setName(user(visit)).build(),
                visit -> user(visit) + " is deleted.");
    }

    static Call setPassword() {
        return change(Call.change("access/users/password", "Changes a user's password.")
                .needs(USER, Type.STRING, THE_USER)
                .needs(PASSWORD, Type.SECRET, "The new password."),
                AuthService::userChangePassword, visit -> AuthUserChangePasswordRequest.newBuilder()
                        .setName(user(visit)).setPassword(password(visit)).build(),
                visit -> AccessArea.passwordRefusal(visit)
                        .orElse(withWarning(user(visit) + " has a new password.",
                                AccessWarnings.ofPassword(password(visit)))));
    }

    static Call giveRole() {
        return change(Call.change("access/users/grant", "Gives a role to a user.")
                .needs(USER, Type.STRING, THE_USER).needs(ROLE, Type.STRING, THE_ROLE),
                AuthService::userGrantRole, visit -> AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user(visit)).setRole(role(visit)).build(),
                visit -> user(visit) + " has the role " + role(visit) + " now.");
    }

    static Call takeRole() {
        return change(Call.change("access/users/revoke", "Removes a role from a user.")
                .needs(USER, Type.STRING, THE_USER).needs(ROLE, Type.STRING, THE_ROLE),
                AuthService::userRevokeRole, visit -> AuthUserRevokeRoleRequest.newBuilder()
                        .setName(user(visit)).setRole(role(visit)).build(),
                visit -> user(visit) + " no longer has the role " + role(visit) + ".");
    }

    static Call addRole() {
        return change(Call.change("access/roles/add", "Creates a role.")
                .needs(ROLE, Type.STRING, THE_ROLE),
                AuthService::roleAdd, visit -> AuthRoleAddRequest.newBuilder()
                        .setName(role(visit)).build(),
                visit -> "The role " + role(visit) + " exists now, without any permission.");
    }

    static Call deleteRole() {
        return change(Call.change("access/roles/delete", "Deletes a role.")
                .needs(ROLE, Type.STRING, THE_ROLE)
                .confirmedBy(visit -> new Confirmation(
                        GraveAction.DELETE_ROLE.question(role(visit)), role(visit), List.of())),
                AuthService::roleDelete, visit -> AuthRoleDeleteRequest.newBuilder()
                        .setRole(role(visit)).build(),
                visit -> "The role " + role(visit) + " is deleted.");
    }

    static Call allow() {
        return change(Call.change("access/roles/grant", "Gives a role a permission.")
                .needs(ROLE, Type.STRING, THE_ROLE)
                .needs("type", Type.STRING, "read, write or readwrite.")
                .needs("key", Type.KEY, "The key.")
                .takes("prefix", Type.BOOLEAN, "Whether all keys that begin with it are meant."),
                AuthService::roleGrantPermission, visit -> AuthRoleGrantPermissionRequest
                        .newBuilder().setName(role(visit)).setPerm(permission(visit)).build(),
                visit -> withWarning("The role " + role(visit) + " has the permission now.",
                        AccessWarnings.ofPermission(AccessArea.keys(visit),
                                visit.values().bytes("key").toStringUtf8(),
                                "the choice \"all keys that begin with the key\"")));
    }

    private static Permission permission(Visit visit) {
        KeyRange keys = AccessArea.keys(visit);
        Permission.Type type = switch (visit.values().text("type")) {
            case "read" -> Permission.Type.READ;
            case "write" -> Permission.Type.WRITE;
            case "readwrite" -> Permission.Type.READWRITE;
            default -> throw Refusal.invalid("type must be read, write or readwrite.");
        };
        return Permission.newBuilder().setPermType(type)
                .setKey(keys.start()).setRangeEnd(keys.end()).build();
    }

    static Call forbid() {
        return change(Call.change("access/roles/revoke", "Removes a permission from a role.")
                .needs(ROLE, Type.STRING, THE_ROLE)
                .needs("key", Type.KEY, "The first key of the permission.")
                .needs("end", Type.KEY, "Its exclusive end; empty for a single key."),
                AuthService::roleRevokePermission, visit -> AuthRoleRevokePermissionRequest
                        .newBuilder().setRole(role(visit)).setKey(visit.values().bytes("key"))
                        .setRangeEnd(visit.values().bytes("end")).build(),
                visit -> "The role " + role(visit) + " no longer has the permission.");
    }

    static Call enable() {
        return change(Call.change("access/enable", "Turns authentication on.")
                .confirmedBy(visit -> new Confirmation(GraveAction.ENABLE_AUTH.question(),
                        "enable", List.of())),
                AuthService::authEnable, visit -> AuthEnableRequest.getDefaultInstance(),
                visit -> "Authentication is on. Log in to continue.");
    }

    static Call disable() {
        return change(Call.change("access/disable", "Turns authentication off.")
                .confirmedBy(visit -> new Confirmation(GraveAction.DISABLE_AUTH.question(),
                        "disable", List.of())),
                AuthService::authDisable, visit -> AuthDisableRequest.getDefaultInstance(),
                visit -> "Authentication is off.");
    }
}
