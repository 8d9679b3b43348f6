package kv.store.auth;

import java.util.List;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.Role;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;

/// Detects an older, wider permission that makes a grant ineffective: it covers the same key range,
/// and allows something that the grant does not. The grant should replace it, but etcd's rule in
/// [PermissionList#with] can miss it. Stateless.
public final class WiderPermission {

    private WiderPermission() {
    }

    /// Whether the role would still have a wider permission for the same range after the grant.
    public static boolean wouldSurviveGrant(AuthState before,
            AuthRoleGrantPermissionRequest grant) {
        return containsWider(PermissionList.with(permissions(before, grant), grant.getPerm()),
                grant.getPerm());
    }

    /// Whether the role has both the granted permission and a wider one for the same range. False
    /// if the granted permission is gone, because a later change has then replaced it.
    public static boolean hasSurvivedGrant(AuthState after, AuthRoleGrantPermissionRequest grant) {
        List<Permission> permissions = permissions(after, grant);
        return permissions.contains(grant.getPerm()) && containsWider(permissions, grant.getPerm());
    }

    private static List<Permission> permissions(
            AuthState users, AuthRoleGrantPermissionRequest grant) {
        return users.role(grant.getName()).map(Role::getKeyPermissionList).orElse(List.of());
    }

    private static boolean containsWider(List<Permission> permissions, Permission granted) {
        return permissions.stream().anyMatch(other -> other.getKey().equals(granted.getKey())
                && other.getRangeEnd().equals(granted.getRangeEnd())
                && allowsMore(other.getPermType(), granted.getPermType()));
    }

    private static boolean allowsMore(Permission.Type other, Permission.Type granted) {
        return other != granted && other != Permission.Type.UNRECOGNIZED
                && granted != Permission.Type.READWRITE;
    }
}
