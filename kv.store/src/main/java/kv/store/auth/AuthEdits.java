package kv.store.auth;

import com.google.protobuf.ByteString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.authpb.Role;
import kv.api.pb.authpb.User;
import kv.api.pb.authpb.UserAddOptions;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.spi.storage.Table;
import kv.store.password.Bcrypt;
import kv.store.schema.AuthRows;
import kv.store.schema.BigEndian;

/// Applies changes of users and roles from log entries. Confined to kvd-apply.
///
/// Each method either completes the change and raises the auth revision by one, or throws a
/// [KvException] and changes nothing. Exceptions to this rule are documented at the methods. All
/// members that apply the same entries store the same rows. The caller's permission has already
/// been checked by [AccessCheck].
public final class AuthEdits {

    private final Supplier<AuthState> state;
    private final RowWriter rows;

    /// Writes rows of a small table, in the same storage commit as the entry.
    @FunctionalInterface
    public interface RowWriter {

        /// Copies the table once, however many rows change.
        ///
        /// @param changes the new values by their keys; null deletes a row
        void write(Table table, Map<byte[], byte[]> changes);

        /// @param value the new value; null deletes the row
        default void write(Table table, byte[] key, byte[] value) {
            write(table, Collections.singletonMap(key, value));
        }
    }

    /// @param state returns the state that contains all previous writes
    /// @param rows writes the changed rows
    public AuthEdits(Supplier<AuthState> state, RowWriter rows) {
        this.state = state;
        this.rows = rows;
    }

    /// Stores the first auth revision if none is stored. Without this row, an etcd member that
    /// receives a snapshot would start counting at 0 and then decide differently from the others.
    public void storeFirstRevision() {
        if (!state.get().revisionStored()) {
            rows.write(Table.AUTH, AuthRows.revisionKey(), BigEndian.of(state.get().revision()));
        }
    }

    /// Turns authentication on. Does nothing if it is already on. Does not change the auth
    /// revision.
    ///
    /// @throws KvException if there is no user `root` with the role `root`
    public void enable() {
        if (state.get().enabled()) {
            return;
        }
        Account root = state.get().account(Account.ROOT)
                .orElseThrow(() -> new KvException(ErrorCode.ROOT_USER_NOT_EXIST));
        if (!root.root()) {
            throw new KvException(ErrorCode.ROOT_ROLE_NOT_EXIST);
        }
        rows.write(Table.AUTH, AuthRows.enabledKey(), AuthRows.enabled(true));
    }

    /// Turns authentication off. Does nothing if it is already off.
    public void disable() {
        if (state.get().enabled()) {
            rows.write(Table.AUTH, AuthRows.enabledKey(), AuthRows.enabled(false));
            raiseRevision();
        }
    }

    /// Adds a user without roles.
    ///
    /// @throws KvException if the name is empty, the user exists, or the hash is not base64
    public void addUser(AuthUserAddRequest request) {
        if (request.getName().isEmpty()) {
            throw new KvException(ErrorCode.USER_EMPTY);
        }
        if (state.get().user(request.getName()).isPresent()) {
            throw new KvException(ErrorCode.USER_EXISTS);
        }
        UserAddOptions options = request.getOptions();
        User.Builder user = User.newBuilder()
                .setName(ByteString.copyFromUtf8(request.getName())).setOptions(options);
        if (!options.getNoPassword()) {
            user.setPassword(hash(
                    request.getName(), request.getPassword(), request.getHashedPassword()));
        }
        write(user.build());
        raiseRevision();
    }

    /// Deletes a user.
    ///
    /// @throws KvException if the user does not exist, or it is `root` and authentication is on
    public void deleteUser(String name) {
        if (state.get().enabled() && name.equals(Account.ROOT)) {
            throw new KvException(ErrorCode.INVALID_AUTH_MGMT);
        }
        requireUser(name);
        rows.write(Table.AUTH_USERS, AuthRows.key(name), null);
        raiseRevision();
    }

    /// Replaces a user's password. A user that was created without a password stays without one.
    ///
    /// @throws KvException if the user does not exist or the hash is not base64
    public void changePassword(AuthUserChangePasswordRequest request) {
        User user = requireUser(request.getName());
        ByteString hash = user.getOptions().getNoPassword() ? ByteString.EMPTY : hash(
                request.getName(), request.getPassword(), request.getHashedPassword());
        write(user.toBuilder().setPassword(hash).build());
        raiseRevision();
    }

    /// Returns the password hash to store: the one that the proposing member has computed. Entries
    /// of etcd 3.4 contain the password itself, so each member hashes it here; this is the only
    /// hash computed on kvd-apply. The salt only has to be unique. It is derived from the entry, so
    /// that all kvd members store the same hash.
    private ByteString hash(String name, String password, String hashed) {
        if (!password.isEmpty() && hashed.isEmpty()) {
            byte[] bytes = ByteString.copyFromUtf8(password).toByteArray();
            return ByteString.copyFrom(Bcrypt.hash(
                    Arrays.copyOf(bytes, Math.min(bytes.length, Bcrypt.MAX_PASSWORD_BYTES)),
                    Bcrypt.DEFAULT_COST, salt(name)));
        }
        String text = hashed.replaceAll("[\r\n]", "");
        if (text.length() % 4 != 0) {
            throw Account.passwordNotUsed();
        }
        try {
            return ByteString.copyFrom(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw Account.passwordNotUsed();
        }
    }

    /// The hash of the empty password for a user, in the form that log entries contain.
    public String emptyPasswordHash(String name) {
        return Base64.getEncoder().encodeToString(
                Bcrypt.hash(new byte[0], Bcrypt.DEFAULT_COST, salt(name)));
    }

    private byte[] salt(String name) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(ByteString.copyFromUtf8(
                    state.get().revision() + " " + name).toByteArray());
            return Arrays.copyOf(digest, Bcrypt.SALT_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// Adds a role to a user. The role `root` need not exist. Does nothing if the user already has
    /// the role; the auth revision then stays the same.
    ///
    /// @throws KvException if the user or the role does not exist
    public void grantRole(String userName, String role) {
        User user = requireUser(userName);
        if (!role.equals(Account.ROOT)) {
            requireRole(role);
        }
        if (user.getRolesList().contains(role)) {
            return;
        }
        User.Builder changed = user.toBuilder().addRoles(role);
        List<String> sorted = changed.getRolesList().stream().sorted(AuthEdits::compare).toList();
        write(changed.clearRoles().addAllRoles(sorted).build());
        raiseRevision();
    }

    /// Compares two names in the order of their UTF-8 bytes, which differs from [String#compareTo]
    /// for some characters.
    private static int compare(String a, String b) {
        return ByteString.unsignedLexicographicalComparator()
                .compare(ByteString.copyFromUtf8(a), ByteString.copyFromUtf8(b));
    }

    /// Removes a role from a user.
    ///
    /// @throws KvException if the user does not exist or lacks the role, or if it is root's own
    ///         role and authentication is on
    public void revokeRole(String userName, String role) {
        if (state.get().enabled() && userName.equals(Account.ROOT) && role.equals(Account.ROOT)) {
            throw new KvException(ErrorCode.INVALID_AUTH_MGMT);
        }
        write(without(requireUser(userName), role)
                .orElseThrow(() -> new KvException(ErrorCode.ROLE_NOT_GRANTED)));
        raiseRevision();
    }

    /// Removes a role from a user; empty if the user does not have it.
    private static Optional<User> without(User user, String role) {
        List<String> others =
                user.getRolesList().stream().filter(name -> !name.equals(role)).toList();
        return others.size() == user.getRolesCount() ? Optional.empty()
                : Optional.of(user.toBuilder().clearRoles().addAllRoles(others).build());
    }

    /// Adds a role without permissions.
    ///
    /// @throws KvException if the name is empty or the role exists
    public void addRole(String name) {
        if (name.isEmpty()) {
            throw new KvException(ErrorCode.ROLE_EMPTY);
        }
        if (state.get().role(name).isPresent()) {
            throw new KvException(ErrorCode.ROLE_EXISTS);
        }
        write(Role.newBuilder().setName(ByteString.copyFromUtf8(name)).build());
        raiseRevision();
    }

    /// Deletes a role and removes it from all users.
    ///
    /// @throws KvException if the role does not exist, or it is `root` and authentication is on
    public void deleteRole(String name) {
        if (state.get().enabled() && name.equals(Account.ROOT)) {
            throw new KvException(ErrorCode.INVALID_AUTH_MGMT);
        }
        requireRole(name);
        rows.write(Table.AUTH_ROLES, AuthRows.key(name), null);
        Map<byte[], byte[]> users = new LinkedHashMap<>();
        for (String userName : state.get().userNames()) {
            without(requireUser(userName), name).ifPresent(
                    user -> users.put(user.getName().toByteArray(), user.toByteArray()));
        }
        rows.write(Table.AUTH_USERS, users);
        raiseRevision();
    }

    /// Adds a permission on a range of keys to a role. If the role has one for the same range, only
    /// its type changes, with the exception that [WiderPermission] finds.
    ///
    /// @throws KvException if the permission is missing, its range is empty, or the role does not
    ///         exist
    public void grantPermission(AuthRoleGrantPermissionRequest request) {
        requireValid(request);
        grantAnyPermission(request);
    }

    /// Checks the part of a grant that does not depend on the state.
    ///
    /// @throws KvException if the permission is missing or its range is empty
    public static void requireValid(AuthRoleGrantPermissionRequest request) {
        if (!request.hasPerm()) {
            throw new KvException(ErrorCode.PERMISSION_NOT_GIVEN);
        }
        if (!PermissionList.valid(request.getPerm())) {
            throw new KvException(ErrorCode.INVALID_AUTH_MGMT);
        }
    }

    /// Adds a permission even if its range is empty, as older releases of etcd do.
    ///
    /// @throws KvException if the role does not exist
    public void grantAnyPermission(AuthRoleGrantPermissionRequest request) {
        Role role = requireRole(request.getName());
        write(role.toBuilder().clearKeyPermission().addAllKeyPermission(
                PermissionList.with(role.getKeyPermissionList(), request.getPerm())).build());
        raiseRevision();
    }

    /// Removes the permission for exactly this range from a role.
    ///
    /// @throws KvException if the role or the permission does not exist
    public void revokePermission(AuthRoleRevokePermissionRequest request) {
        Role role = requireRole(request.getRole());
        Role.Builder changed = role.toBuilder().clearKeyPermission();
        role.getKeyPermissionList().stream()
                .filter(Predicate.not(permission -> permission.getKey().equals(request.getKey())
                        && permission.getRangeEnd().equals(request.getRangeEnd())))
                .forEach(changed::addKeyPermission);
        if (changed.getKeyPermissionCount() == role.getKeyPermissionCount()) {
            throw new KvException(ErrorCode.PERMISSION_NOT_GRANTED);
        }
        write(changed.build());
        raiseRevision();
    }

    private User requireUser(String name) {
        return state.get().user(name)
                .orElseThrow(() -> new KvException(ErrorCode.USER_NOT_FOUND));
    }

    private Role requireRole(String name) {
        return state.get().role(name)
                .orElseThrow(() -> new KvException(ErrorCode.ROLE_NOT_FOUND));
    }

    private void write(User user) {
        rows.write(Table.AUTH_USERS, user.getName().toByteArray(), user.toByteArray());
    }

    private void write(Role role) {
        rows.write(Table.AUTH_ROLES, role.getName().toByteArray(), role.toByteArray());
    }

    private void raiseRevision() {
        rows.write(Table.AUTH, AuthRows.revisionKey(), BigEndian.of(state.get().revision() + 1));
    }
}
