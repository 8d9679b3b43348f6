package kv.store.password;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/// Bcrypt password hashes: `$2a$10$`, 22 characters of salt and 31 of hash. Stateless.
///
/// Hashing and verifying take tens of milliseconds at cost 10, and twice as long for each increase
/// of the cost by one. So neither runs on event loops or on the raft thread.
public final class Bcrypt {

    /// Default of `--bcrypt-cost`.
    public static final int DEFAULT_COST = 10;
    public static final int MIN_COST = 4;
    public static final int MAX_COST = 31;
    /// Length of a salt in bytes.
    public static final int SALT_BYTES = 16;
    /// Longest password that can be hashed; bcrypt ignores the bytes after that.
    public static final int MAX_PASSWORD_BYTES = 72;

    private static final String ALPHABET =
            "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    /// The last character of a salt has two bits. Bouncy Castle demands that the others are zero.
    private static final int USED_BITS = 0b110000;
    /// After the version, which changes nothing in etcd: cost and salt, the last character of the
    /// salt, and the hash.
    private static final Pattern HASH = Pattern.compile(
            "\\$2[abxy]?(\\$(?:0[4-9]|[12]\\d|3[01])\\$@{21})(@)(@{31})"
                    .replace("@", "[" + ALPHABET + "]"));

    private Bcrypt() {
    }

    /// Hashes a password.
    ///
    /// @param cost binary logarithm of the number of rounds, from [#MIN_COST] to [#MAX_COST]
    /// @param salt [#SALT_BYTES] bytes, different for each hash
    /// @throws IllegalArgumentException if password, cost or salt is out of range
    public static byte[] hash(byte[] password, int cost, byte[] salt) {
        if (password.length > MAX_PASSWORD_BYTES || salt.length != SALT_BYTES
                || cost < MIN_COST || cost > MAX_COST) {
            throw new IllegalArgumentException("password of " + password.length + " bytes, salt of "
                    + salt.length + ", cost " + cost);
        }
        return OpenBSDBCrypt.generate("2a", password, salt, cost)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /// Returns whether the hash, from kvd or another program, belongs to the password. Returns
    /// false for bytes that are not a bcrypt hash. Takes the same time for every wrong password.
    public static boolean matches(byte[] password, byte[] hash) {
        Matcher parts = HASH.matcher(new String(hash, StandardCharsets.ISO_8859_1));
        return parts.matches() && OpenBSDBCrypt.checkPassword("$2a" + parts.group(1)
                + ALPHABET.charAt(ALPHABET.indexOf(parts.group(2)) & USED_BITS) + parts.group(3),
                password);
    }
}
