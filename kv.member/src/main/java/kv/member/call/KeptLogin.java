package kv.member.call;

import com.google.protobuf.ByteString;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.store.auth.AuthState;

/// The login of a call that takes several steps and may wait long between them, such as `Lock`.
/// Once a step has presented a current token of the cluster, the later ones act as its user without
/// it. So they outlive that token, but not the user's password. Any thread.
///
/// Certificates and the tokens of plugins are not kept: each step presents them again.
public final class KeptLogin {

    private volatile User user;

    /// @param passwordHash has a new salt for each password, so it also tells the user from a later
    ///     one of the same name
    private record User(String name, ByteString passwordHash) {

        static Optional<User> find(String name, AuthState users) {
            return users.account(name).map(account -> new User(name, account.passwordHash()));
        }
    }

    /// The login of the call to which a step belongs; empty for any other call.
    public static Optional<KeptLogin> of(CallContext call) {
        return call.attachment(KeptLogin.class);
    }

    /// Keeps the user of a valid token, unless the token is of another auth revision. An older one
    /// gives no access to keys, and a newer one may belong to a password that `users` still lacks.
    public void keep(Identity caller, AuthState users) {
        if (caller.authRevision() == users.revision()) {
            user = User.find(caller.user(), users).orElse(null);
        }
    }

    /// Whether the call's token no longer matters.
    public boolean hasUser() {
        return user != null;
    }

    /// The kept user, at the present auth revision.
    ///
    /// @throws KvException if the user was deleted or has a new password
    public Identity identify(AuthState users) {
        return User.find(user.name(), users).filter(user::equals)
                .map(same -> new Identity(same.name(), users.revision()))
                .orElseThrow(() -> new KvException(ErrorCode.INVALID_AUTH_TOKEN));
    }
}
