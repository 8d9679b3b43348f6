package kv.member.service.auth.token;

import com.google.protobuf.ByteString;
import java.util.Optional;
import kv.api.spi.authentication.Identity;
import kv.store.auth.Account;
import kv.store.auth.AuthState;

/// Issues and verifies the tokens of one member. A login is a log entry, so every member learns
/// about it. Any thread, unless a method says otherwise.
public interface Tokens {

    /// The users at one auth revision.
    interface Accounts {

        /// The auth revision.
        long revision();

        /// The hash of a user's password; empty if there is no such user.
        Optional<ByteString> passwordHash(String user);

        /// The users of a member's state.
        static Accounts of(AuthState users) {
            return new Accounts() {
                @Override
                public long revision() {
                    return users.revision();
                }

                @Override
                public Optional<ByteString> passwordHash(String user) {
                    return users.account(user).map(Account::passwordHash);
                }
            };
        }
    }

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
    /// @param passwordHash the hash against which the password was checked
    /// @throws kv.api.KvException if this member cannot issue tokens
    String text(String prefix, long index, Identity user, ByteString passwordHash);

    /// Returns the user of a token; empty if the token is invalid or has expired.
    ///
    /// @param accounts the current users; their revision is used for tokens that do not contain one
    Optional<Identity> find(String token, Accounts accounts);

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

    /// Called on kvd-apply when a snapshot has replaced the users. Invalidates the tokens that the
    /// skipped entries would have invalidated.
    default void skipped(AuthState before, AuthState after) {
        if (!after.enabled()) {
            forgetAll();
        }
        for (String user : before.userNames()) {
            if (!Accounts.of(before).passwordHash(user)
                    .equals(Accounts.of(after).passwordHash(user))) {
                forget(user, after.revision());
            }
        }
    }

    /// Ends the checks for changed key files.
    default void stopReloading() {
        // only signed tokens have files
    }
}
