package kv.member.service.auth;

import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.store.password.Bcrypt;

/// Hashes and verifies passwords on separate threads, so that logins do not delay reads. Any
/// thread.
///
/// Bcrypt is slow on purpose, so correct passwords are cached: a repeated login costs one HMAC. The
/// cache maps the stored hash to a keyed digest of its password. A new password has a new hash, so
/// an old entry can never match.
public final class Passwords {

    static final int MAX_KNOWN = 1_024;

    private static final String DIGEST = "HmacSHA256";
    private static final int KEY_BYTES = 32;

    private final Executor threads;
    private final RandomGenerator random;
    private final int cost;
    private final SecretKeySpec digestKey;
    /// Maps a stored bcrypt hash to the digest of its password. Guarded by its own lock.
    private final Map<ByteString, ByteString> known = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ByteString, ByteString> eldest) {
            return size() > MAX_KNOWN;
        }
    };

    /// @param threads runs the slow work; rejects a task if too many wait
    /// @param random creates salts and the key of the cache; must be unpredictable
    /// @param cost cost factor for new hashes, see [Bcrypt]
    public Passwords(Executor threads, RandomGenerator random, int cost) {
        this.threads = threads;
        this.random = random;
        this.cost = cost;
        digestKey = new SecretKeySpec(randomBytes(KEY_BYTES), DIGEST);
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /// Hashes a new password.
    ///
    /// @param hashed receives the hash in base64, the form that log entries contain; runs on one of
    ///     `threads`
    /// @throws KvException if the password is too long or the queue is full
    public void hash(String password, Consumer<String> hashed) {
        byte[] bytes = ByteString.copyFromUtf8(password).toByteArray();
        if (bytes.length > Bcrypt.MAX_PASSWORD_BYTES) {
            throw new KvException(StatusCode.UNKNOWN, "bcrypt: password length exceeds 72 bytes");
        }
        run(threads, () -> hashed.accept(Base64.getEncoder().encodeToString(
                Bcrypt.hash(bytes, cost, randomBytes(Bcrypt.SALT_BYTES)))));
    }

    /// Verifies a password.
    ///
    /// @param password bytes after the first [Bcrypt#MAX_PASSWORD_BYTES] are ignored
    /// @param stored the user's hash
    /// @param checked receives whether the password is correct; runs at once on a cache hit,
    ///         otherwise on one of `threads`
    /// @throws KvException if the queue is full
    public void check(ByteString password, ByteString stored, Consumer<Boolean> checked) {
        check(password, stored, threads, checked);
    }

    /// The same with another way to the threads, such as one that drops the work if its client has
    /// left.
    void check(ByteString password, ByteString stored, Executor lane, Consumer<Boolean> checked) {
        byte[] bytes = Arrays.copyOf(password.toByteArray(),
                Math.min(password.size(), Bcrypt.MAX_PASSWORD_BYTES));
        ByteString digest = digest(bytes);
        if (digest.equals(find(stored))) {
            checked.accept(true);
            return;
        }
        run(lane, () -> {
            boolean right = Bcrypt.matches(bytes, stored.toByteArray());
            if (right) {
                remember(stored, digest);
            }
            checked.accept(right);
        });
    }

    private ByteString find(ByteString stored) {
        synchronized (known) {
            return known.get(stored);
        }
    }

    private void remember(ByteString stored, ByteString digest) {
        synchronized (known) {
            known.put(stored, digest);
        }
    }

    private ByteString digest(byte[] password) {
        try {
            Mac mac = Mac.getInstance(DIGEST);
            mac.init(digestKey);
            return ByteString.copyFrom(mac.doFinal(password));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + DIGEST, e);
        }
    }

    private static void run(Executor lane, Runnable task) {
        try {
            lane.execute(task);
        } catch (RejectedExecutionException full) {
            throw new KvException(ErrorCode.TOO_MANY_REQUESTS);
        }
    }
}
