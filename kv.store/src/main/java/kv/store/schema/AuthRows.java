package kv.store.schema;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import kv.api.pb.authpb.Role;
import kv.api.pb.authpb.User;

/// Rows of the tables `auth`, `authUsers` and `authRoles`: whether authentication is on, the auth
/// revision, and an encoded `authpb.User` or `authpb.Role` under its name.
public final class AuthRows {

    private static final byte[] ENABLED = "authEnabled".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] REVISION = "authRevision".getBytes(StandardCharsets.US_ASCII);

    private AuthRows() {
    }

    /// Key of the row that stores whether authentication is on. The row is absent until
    /// authentication is first enabled.
    public static byte[] enabledKey() {
        return ENABLED.clone();
    }

    /// Encodes whether authentication is on.
    public static byte[] enabled(boolean enabled) {
        return new byte[] {(byte) (enabled ? 1 : 0)};
    }

    /// Decodes whether authentication is on.
    public static boolean enabled(byte[] row) {
        return row.length == 1 && row[0] == 1;
    }

    /// Key of the row with the auth revision. Its value is a big-endian number.
    public static byte[] revisionKey() {
        return REVISION.clone();
    }

    /// Key of the row of a user or a role.
    public static byte[] key(String name) {
        return ByteString.copyFromUtf8(name).toByteArray();
    }

    /// Decodes the name of a user or role from the key of its row.
    public static String name(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }

    /// Decodes the row of a user.
    ///
    /// @throws UncheckedIOException if the bytes are not a User
    public static User user(byte[] row) {
        try {
            return User.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException("a row of table authUsers is not a User", e);
        }
    }

    /// Decodes the row of a role.
    ///
    /// @throws UncheckedIOException if the bytes are not a Role
    public static Role role(byte[] row) {
        try {
            return Role.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException("a row of table authRoles is not a Role", e);
        }
    }

    /// Decodes a user in a store. An [InvalidRow] is a user without a password and roles, who can
    /// be changed or deleted. A failure would stop every member that applies such a request.
    public static User storedUser(byte[] key, byte[] row) {
        try {
            return user(row);
        } catch (UncheckedIOException invalid) {
            return User.newBuilder().setName(ByteString.copyFrom(key)).build();
        }
    }

    /// Decodes a role in a store. An [InvalidRow] is a role without permissions.
    public static Role storedRole(byte[] key, byte[] row) {
        try {
            return role(row);
        } catch (UncheckedIOException invalid) {
            return Role.newBuilder().setName(ByteString.copyFrom(key)).build();
        }
    }
}
