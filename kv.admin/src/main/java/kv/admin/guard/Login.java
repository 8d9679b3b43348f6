package kv.admin.guard;

import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import kv.api.ErrorCode;
import kv.api.KvException;

/// A user's token at the cluster. A member loses its tokens in a restart, and etcd's API issues a
/// new token only for a password. So the password stays in memory during the session. Thread-safe.
public final class Login {

    /// Limits the logins if a member refuses every token, as with a wrong key for signed tokens.
    private static final long RENEWAL_INTERVAL_NS = Duration.ofSeconds(2).toNanos();

    private volatile String token;
    /// Empty if the token cannot be renewed.
    private String password;
    private boolean renewalTried;
    private long lastRenewalNs;

    Login(String token, String password) {
        this.token = token;
        // A user of an issuer types the token itself, which outlives restarts.
        this.password = token.equals(password) ? "" : password;
    }

    /// The login of a guest, while the cluster has no users.
    static Login none() {
        return new Login("", "");
    }

    String token() {
        return token;
    }

    /// Logs in again. After a failure, the old token stays in use.
    ///
    /// @param authenticate returns a new token for the password, or throws a [KvException]
    synchronized void renew(long nowNs, UnaryOperator<String> authenticate) {
        if (password.isEmpty() || renewalTried && nowNs - lastRenewalNs < RENEWAL_INTERVAL_NS) {
            return;
        }
        renewalTried = true;
        lastRenewalNs = nowNs;
        try {
            token = authenticate.apply(password);
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.AUTH_FAILED))) {
                password = ""; // more attempts could lock an account that a plugin checks
            }
        }
    }
}
