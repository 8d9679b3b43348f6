package kv.client.access;

import java.util.Optional;
import java.util.Set;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.text.PasswordWhitespace;

/// Recognises the errors of a cluster that expects a login. Stateless.
public final class Logins {

    private static final Set<ErrorCode> OUTDATED =
            Set.of(ErrorCode.INVALID_AUTH_TOKEN, ErrorCode.AUTH_OLD_REVISION);

    private Logins() {
    }

    /// Whether the token of a call is no longer valid.
    public static boolean outdated(KvException refusal) {
        return refusal.code().filter(OUTDATED::contains).isPresent();
    }

    /// Whether a login was refused because the user was added with `--no-password`. etcd has no
    /// code for this error.
    public static boolean isPasswordless(KvException refusal) {
        return refusal.getMessage().endsWith("password was given for no password user");
    }

    /// Says that a user can have no password, and what to do.
    public static String passwordlessAdvice(String user) {
        return user + " was added with --no-password, so no password works. To give it one,"
                + " delete the user, and add it again with a password and its roles.";
    }

    /// Whether a call had no token, or one that is no longer valid.
    public static boolean needed(KvException refusal) {
        return outdated(refusal) || refusal.code().equals(Optional.of(ErrorCode.USER_EMPTY));
    }

    /// Returns what may have caused a refused login, apart from a mistyped name or password.
    public static Optional<String> hint(KvException refusal, String user, String password) {
        if (isPasswordless(refusal)) {
            return Optional.of(passwordlessAdvice(user));
        }
        if (refusal.code().equals(Optional.of(ErrorCode.AUTH_FAILED))) {
            return PasswordWhitespace.loginHint(user, password);
        }
        return Optional.empty();
    }
}
