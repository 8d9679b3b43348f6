package kv.store.auth;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.authpb.Role;
import kv.api.pb.authpb.User;
import kv.store.range.Interval;

/// A user with the merged permissions of all its roles. Immutable.
public final class Account {

    /// Name of the superuser, and of the role that allows everything.
    public static final String ROOT = "root";

    private final User user;
    private final boolean root;
    private final List<Permission> reads = new ArrayList<>();
    private final KeyRanges readable;
    private final KeyRanges writable;

    /// @param user the stored user
    /// @param roles finds a role by name; returns null if it does not exist, which grants nothing
    Account(User user, Function<String, Role> roles) {
        this.user = user;
        root = user.getRolesList().contains(ROOT);
        List<Permission> writes = new ArrayList<>();
        for (String name : user.getRolesList()) {
            Role role = roles.apply(name);
            for (Permission permission : role == null
                    ? List.<Permission>of() : role.getKeyPermissionList()) {
                switch (permission.getPermType()) {
                    case READ -> reads.add(permission);
                    case WRITE -> writes.add(permission);
                    case READWRITE -> {
                        reads.add(permission);
                        writes.add(permission);
                    }
                    case UNRECOGNIZED -> { }
                }
            }
        }
        readable = KeyRanges.of(reads);
        writable = KeyRanges.of(writes);
    }

    /// The error for a password login of a user that has no password. etcd sends it with code
    /// `UNKNOWN`.
    public static KvException passwordNotUsed() {
        return new KvException(StatusCode.UNKNOWN,
                "auth: authentication failed, password was given for no password user");
    }

    /// The names of the user's roles, in byte order.
    public List<String> roles() {
        return user.getRolesList();
    }

    /// Whether the user has the role `root`, which allows everything.
    public boolean root() {
        return root;
    }

    /// Whether the user has no password and logs in with a certificate only.
    public boolean withoutPassword() {
        return user.getOptions().getNoPassword();
    }

    /// The bcrypt hash of the password; empty if the user has none.
    public ByteString passwordHash() {
        return user.getPassword();
    }

    /// Whether the user may read all keys of a range.
    public boolean mayRead(Interval keys) {
        return root || readable.covers(keys);
    }

    /// Whether both have the same permissions to read, so that [#mayRead] cannot differ.
    public boolean readsSameKeysAs(Account other) {
        return root == other.root && (root || reads.equals(other.reads));
    }

    boolean mayWrite(Interval keys) {
        return root || writable.covers(keys);
    }
}
