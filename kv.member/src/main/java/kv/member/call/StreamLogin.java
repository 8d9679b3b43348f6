package kv.member.call;

import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.spi.authentication.Identity;
import kv.store.auth.Account;
import kv.store.auth.AuthState;
import kv.store.mvcc.ReadView;
import kv.store.watch.ReadRights;

/// Follows the login of an open stream through the changes of users and roles. It outlives the
/// caller's token. It ends for good when the user gets a new password, or when authentication is
/// enabled. One thread at a time.
public final class StreamLogin {

    private final Supplier<ReadView> view;
    /// The [AuthState#version] to which the other fields belong; null before [#begin].
    private Object version;
    private String user = "";
    /// The user as it was last seen; null while authentication is off.
    private Account account;
    private boolean deleted;
    private ReadRights rights = ReadRights.UNRESTRICTED;

    /// @param view returns the latest published state
    public StreamLogin(Supplier<ReadView> view) {
        this.view = view;
    }

    /// Starts over with a caller that has passed its check.
    ///
    /// @param users the state of that check. It must have been read before the caller was
    ///     identified, or a token could be taken for a later password
    /// @throws KvException if authentication is on and the caller is no user
    public void begin(Identity caller, AuthState users) {
        version = users.version();
        user = caller.user();
        deleted = false;
        account = users.enabled() ? users.account(user)
                .orElseThrow(() -> new KvException(ErrorCode.PERMISSION_DENIED)) : null;
        rights = new ReadRights(account == null ? keys -> true : account::mayRead);
    }

    /// The rights in the latest published state.
    public ReadRights rights() {
        follow(view.get().users());
        return rights;
    }

    /// The caller in a state; without a user if its login has ended.
    Identity identify(AuthState users) {
        follow(users);
        return rights == ReadRights.LOGIN_ENDED
                ? Identity.NONE : new Identity(user, users.revision());
    }

    /// Moves on to a newer state. The login must see each state in which a request of its stream
    /// has passed a check, since the next one may take back what that state has allowed.
    public void follow(AuthState users) {
        if (version == users.version() || version == null || rights == ReadRights.LOGIN_ENDED) {
            return;
        }
        version = users.version();
        if (users.enabled()) {
            followUser(users.account(user).orElse(null));
        } else if (account != null) {
            begin(Identity.NONE, users);
        }
    }

    private void followUser(Account now) {
        if (account == null || now != null && !now.passwordHash().equals(account.passwordHash())) {
            rights = ReadRights.LOGIN_ENDED;
        } else if (now == null) {
            rights = deleted ? rights : new ReadRights(keys -> false);
        } else if (deleted || !now.readsSameKeysAs(account)) {
            account = now;
            rights = new ReadRights(now::mayRead);
        }
        deleted = now == null;
    }
}
