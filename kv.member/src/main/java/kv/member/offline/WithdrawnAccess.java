package kv.member.offline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.Role;
import kv.store.auth.Account;
import kv.store.auth.AuthState;

/// Compares two states of users and roles for the access that a return to the earlier one grants
/// again.
final class WithdrawnAccess {

    private final List<String> found = new ArrayList<>();

    private WithdrawnAccess() {
    }

    /// @return one phrase for each withdrawal; none if the later state lets anybody in
    static List<String> between(AuthState earlier, AuthState later) {
        if (!later.enabled()) {
            return List.of();
        }
        if (!earlier.enabled()) {
            return List.of("authentication was enabled");
        }
        var access = new WithdrawnAccess();
        for (String user : earlier.userNames()) {
            access.compareUser("user " + quoted(user), earlier.account(user).orElseThrow(),
                    later.account(user));
        }
        for (String role : earlier.roleNames()) {
            access.compareRole("role " + quoted(role), earlier.role(role).orElseThrow(),
                    later.role(role));
        }
        return access.found;
    }

    private void compareUser(String user, Account earlier, Optional<Account> later) {
        if (later.isEmpty()) {
            found.add(user + " was deleted");
            return;
        }
        if (!earlier.withoutPassword()
                && !earlier.passwordHash().equals(later.get().passwordHash())) {
            found.add("the password of " + user + " was changed");
        }
        earlier.roles().stream().filter(role -> !later.get().roles().contains(role))
                .forEach(role -> found.add(user + " lost the role " + quoted(role)));
    }

    private void compareRole(String role, Role earlier, Optional<Role> later) {
        if (later.isEmpty()) {
            found.add(role + " was deleted");
            return;
        }
        List<Permission> kept = later.get().getKeyPermissionList();
        for (Permission granted : earlier.getKeyPermissionList()) {
            if (kept.stream().noneMatch(now -> covers(now, granted))) {
                found.add(role + " lost the permission " + granted.getPermType() + " for "
                        + quoted(granted.getKey().toStringUtf8()));
            }
        }
    }

    private static boolean covers(Permission now, Permission granted) {
        return now.getKey().equals(granted.getKey())
                && now.getRangeEnd().equals(granted.getRangeEnd())
                && (now.getPermType() == granted.getPermType()
                        || now.getPermType() == Permission.Type.READWRITE);
    }

    /// Users choose these texts, so control characters must not reach a terminal.
    private static String quoted(String text) {
        return '"' + text.replaceAll("[\\p{Cc}\\p{Cf}]", "?") + '"';
    }
}
