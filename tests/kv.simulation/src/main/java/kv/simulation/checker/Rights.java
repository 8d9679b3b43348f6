package kv.simulation.checker;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestHeader;

/// Users and permissions in the simplest possible form, for the [Model]. It supports only what the
/// simulation's clients send: each user has at most the role of the same name, and permissions are
/// for reading and writing single keys. Confined to the simulation's thread.
public final class Rights {

    /// The user and the role that may do everything.
    public static final String ROOT = "root";

    private final Set<String> users = new HashSet<>();
    private final Set<String> usersWithRole = new HashSet<>();
    private final Map<String, Set<ByteString>> roles = new HashMap<>();
    private boolean enabled;
    private long revision = 1;
    private Counts counts = new Counts(0, 0, 0);

    /// What all members must agree on after an entry.
    record State(boolean enabled, long revision) {
    }

    /// What has happened in a run.
    ///
    /// @param switches how often authentication was turned on or off
    /// @param allowed writes that were allowed while it was on
    /// @param refused writes that were refused
    public record Counts(int switches, int allowed, int refused) {
    }

    /// What has happened so far.
    public Counts counts() {
        return counts;
    }

    State state() {
        return new State(enabled, revision);
    }

    /// Whether a caller may do everything that does not depend on the auth revision.
    boolean unlimited(RequestHeader caller) {
        return !enabled || caller.getUsername().equals(ROOT);
    }

    /// Decides whether a committed command may use these keys.
    boolean allows(RequestHeader caller, Collection<ByteString> keys) {
        if (!enabled || keys.isEmpty()) {
            return true;
        }
        String user = caller.getUsername();
        boolean allowed = caller.getAuthRevision() >= revision && usersWithRole.contains(user)
                && (user.equals(ROOT) || roles.get(user).containsAll(keys));
        counts = new Counts(counts.switches(), counts.allowed() + (allowed ? 1 : 0),
                counts.refused() + (allowed ? 0 : 1));
        return allowed;
    }

    /// Applies a committed command, if it changes users or roles.
    void apply(InternalRaftRequest command) {
        if (!unlimited(command.getHeader())) {
            return;
        }
        if (enabled ? command.hasAuthDisable()
                : command.hasAuthEnable() && usersWithRole.contains(ROOT)) {
            revision += enabled ? 1 : 0;
            enabled = !enabled;
            counts = new Counts(counts.switches() + 1, counts.allowed(), counts.refused());
        } else if (changeUser(command) || changeRole(command)) {
            revision++;
        }
    }

    private boolean changeUser(InternalRaftRequest command) {
        if (command.hasAuthUserAdd()) {
            return users.add(command.getAuthUserAdd().getName());
        }
        if (command.hasAuthUserGrantRole()) {
            String user = command.getAuthUserGrantRole().getUser();
            return users.contains(user) && (user.equals(ROOT) || roles.containsKey(user))
                    && usersWithRole.add(user);
        }
        if (command.hasAuthUserDelete()) {
            usersWithRole.remove(command.getAuthUserDelete().getName());
            return users.remove(command.getAuthUserDelete().getName());
        }
        return command.hasAuthUserRevokeRole()
                && usersWithRole.remove(command.getAuthUserRevokeRole().getName());
    }

    private boolean changeRole(InternalRaftRequest command) {
        if (command.hasAuthRoleAdd()) {
            return roles.putIfAbsent(command.getAuthRoleAdd().getName(), new HashSet<>()) == null;
        }
        var grant = command.getAuthRoleGrantPermission();
        if (roles.containsKey(grant.getName())) {
            roles.get(grant.getName()).add(grant.getPerm().getKey());
            return true;
        }
        var revocation = command.getAuthRoleRevokePermission();
        return roles.containsKey(revocation.getRole())
                && roles.get(revocation.getRole()).remove(revocation.getKey());
    }
}
