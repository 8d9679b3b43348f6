package kv.member.auth.token;

import java.util.Optional;
import kv.api.spi.authentication.Identity;

/// Issues and verifies the tokens of one member. A login is a log entry, so every member learns
/// about it. Any thread, unless a method says otherwise.
public interface Tokens {

    /// Returns the random part of a new token. The log entry of the login carries it to all
    /// members.
    String newPrefix();

    /// Called on kvd-apply on every member when a login is applied.
    ///
    /// @param prefix the random part of the token, from the log entry
    /// @param index the index of the log entry
    void issue(String prefix, long index, String user);

    /// Returns the token text for the client. May read key files and compute a signature, so it
    /// must not be called on an event loop.
    ///
    /// @param prefix the random part of the token, from the log entry
    /// @param index see [Login#index]
    /// @param user the user and the auth revision of the login
    /// @throws kv.api.KvException if this member cannot issue tokens
    String text(String prefix, long index, Identity user);

    /// Returns the user of a token; empty if the token is invalid or has expired.
    ///
    /// @param authRevision the current auth revision, which is used for tokens that do not contain
    ///     one
    Optional<Identity> find(String token, long authRevision);

    /// Returns the index up to which this member must apply the log before it can judge a token, or
    /// 0 if the token can be verified without the log.
    long madeBy(String token);

    /// Called on kvd-apply when a user was deleted or got a new password. Invalidates the user's
    /// tokens.
    ///
    /// @param authRevision the auth revision after the change. The tokens of later logins have this
    ///     revision or a higher one
    void forget(String user, long authRevision);

    /// Called on kvd-apply when authentication was turned off. Invalidates all tokens.
    void forgetAll();
}
