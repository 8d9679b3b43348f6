package kv.client.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kv.api.pb.authpb.Permission;
import kv.client.keys.KeyRange;

/// What a user may do with some keys, and through which permissions. Immutable.
///
/// @param read whether the user may read all of the keys
/// @param write whether the user may change all of them
/// @param grants the permissions that concern the keys
/// @param root whether the user has the role root
public record Rights(boolean read, boolean write, List<Grant> grants, boolean root) {

    /// Users with this role may do everything.
    public static final String ROOT = "root";

    /// A permission and the role that contains it.
    ///
    /// @param keys the keys that the permission is for
    public record Grant(String role, Permission.Type type, KeyRange keys) {

        private boolean allows(Permission.Type wanted) {
            return type == wanted || type == Permission.Type.READWRITE;
        }
    }

    /// Determines the rights as the server does: the permissions of all roles are added, so several
    /// of them may together cover a range.
    ///
    /// @param roles the permissions of each of the user's roles
    /// @param asked the keys in question
    public static Rights of(Map<String, List<Permission>> roles, KeyRange asked) {
        List<Grant> grants = new ArrayList<>();
        roles.forEach((role, permissions) -> permissions.stream()
                .map(permission -> new Grant(role, permission.getPermType(),
                        new KeyRange(permission.getKey(), permission.getRangeEnd())))
                .filter(grant -> grant.keys().meets(asked)).forEach(grants::add));
        boolean root = roles.containsKey(ROOT);
        return new Rights(root || allows(grants, Permission.Type.READ, asked),
                root || allows(grants, Permission.Type.WRITE, asked), List.copyOf(grants), root);
    }

    private static boolean allows(List<Grant> grants, Permission.Type type, KeyRange asked) {
        return asked.isCovered(grants.stream().filter(grant -> grant.allows(type))
                .map(Grant::keys).toList());
    }
}
