package kv.admin.access;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kv.admin.frame.Area;
import kv.admin.frame.Blob;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Visit;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.service.AuthService;
import kv.client.access.AccessReader;
import kv.client.access.Logins;
import kv.client.access.PasswordlessUsers;
import kv.client.access.Rights;
import kv.client.keys.KeyRange;

/// The page `access`. Stateless.
public final class AccessArea {

    /// Maximum number of users, and of roles, whose details are read.
    private static final int MOST = 200;

    /// Users and roles.
    ///
    /// @param enabled whether the cluster checks rights
    /// @param detailed how many users have their roles listed, and roles their permissions
    record Access(boolean enabled, int detailed, List<User> users, List<Role> roles) {
    }

    /// One user.
    record User(String name, List<String> roles) {
    }

    /// One role.
    record Role(String name, List<Grant> permissions) {
    }

    /// A permission.
    ///
    /// @param role the role that contains it
    /// @param type `read`, `write` or `readwrite`
    /// @param key the first key
    /// @param end the exclusive end; empty for a single key
    /// @param keys the range in words
    record Grant(String role, String type, Blob key, Blob end, String keys) {
    }

    /// What a user may do with some keys.
    ///
    /// @param sentence the answer
    /// @param grants the permissions that concern the keys
    record Answer(boolean read, boolean write, String sentence, List<Grant> grants) {
    }

    /// Whether a user can have a password.
    ///
    /// @param refusal why not, and what to do; absent if nothing is known against it
    record PasswordCheck(Optional<String> refusal) {
    }

    /// The page with its calls.
    public Area area() {
        return Area.of("access", "Access", OwnRights.call(), Questions.call(),
                Call.read("access", "Lists users, roles and permissions.")
                        .returns(Access.class, AccessArea::list),
                Call.read("access/test", "Returns what a user may do with a key.")
                        .needs("user", Type.STRING, "The user.")
                        .needs("key", Type.KEY, "The key.")
                        .takes("prefix", Type.BOOLEAN, "Whether all keys that begin with it are"
                                + " meant.")
                        .returns(Answer.class, AccessArea::test),
                Call.query("access/users/password-check", "Tells whether a user can have a"
                        + " password. A member of etcd may log a refused login.")
                        .needs("user", Type.STRING, "The user.")
                        .returns(PasswordCheck.class, AccessArea::checkPassword),
                AccessChanges.addUser(), AccessChanges.deleteUser(), AccessChanges.setPassword(),
                AccessChanges.giveRole(), AccessChanges.takeRole(),
                AccessChanges.addRole(), AccessChanges.deleteRole(),
                AccessChanges.allow(), AccessChanges.forbid(),
                AccessChanges.enable(), AccessChanges.disable());
    }

    private static Access list(Visit visit) {
        var reader = new AccessReader(visit.cluster());
        return new Access(reader.enabled(), MOST,
                reader.users(MOST).entrySet().stream()
                        .map(user -> new User(user.getKey(), user.getValue())).toList(),
                reader.roles(MOST).entrySet().stream().map(AccessArea::role).toList());
    }

    private static PasswordCheck checkPassword(Visit visit) {
        // Only those who may read the user learn about it.
        visit.ask(AuthService.class, AuthService::userGet,
                AuthUserGetRequest.newBuilder().setName(visit.values().text("user")).build());
        return new PasswordCheck(passwordRefusal(visit));
    }

    /// Why a password has no effect for the user that the parameter `user` names.
    static Optional<String> passwordRefusal(Visit visit) {
        return Optional.of(visit.values().text("user"))
                .filter(user -> PasswordlessUsers.includes(visit.members(), user))
                .map(Logins::passwordlessAdvice);
    }

    private static Role role(Map.Entry<String, List<Permission>> role) {
        return new Role(role.getKey(), role.getValue().stream().map(permission ->
                grant(role.getKey(), permission.getPermType(),
                        new KeyRange(permission.getKey(), permission.getRangeEnd()))).toList());
    }

    private static Grant grant(String role, Permission.Type type, KeyRange keys) {
        return new Grant(role, type.name().toLowerCase(Locale.ROOT), Blob.of(keys.start()),
                Blob.of(keys.end()), keys.inWords());
    }

    private static Answer test(Visit visit) {
        String user = visit.values().text("user");
        KeyRange keys = keys(visit);
        var reader = new AccessReader(visit.cluster());
        Rights rights = reader.rights(user, keys);
        return new Answer(rights.read(), rights.write(),
                user + " may " + allowed(rights) + " " + keys.inWords() + "."
                        + (reader.enabled() ? "" : " But authentication is off, so"
                                + " everybody may do everything."),
                rights.grants().stream()
                        .map(grant -> grant(grant.role(), grant.type(), grant.keys())).toList());
    }

    private static String allowed(Rights rights) {
        if (rights.read()) {
            return rights.write() ? "read and change" : "read, but not change,";
        }
        return rights.write() ? "change, but not read," : "neither read nor change";
    }

    /// The keys that the parameters `key` and `prefix` name.
    static KeyRange keys(Visit visit) {
        return visit.values().flag("prefix") ? KeyRange.prefix(visit.values().bytes("key"))
                : KeyRange.key(visit.values().bytes("key"));
    }
}
