package kv.member.service.auth;

import java.util.Optional;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.member.call.CallerIdentifier;
import kv.member.call.KeptLogin;
import kv.member.call.TrackedCall;
import kv.member.service.auth.token.Tokens;
import kv.store.auth.Account;
import kv.store.auth.AuthState;
import kv.store.mvcc.ReadView;

/// Identifies the caller by the token in the call's metadata: `token`, or `authorization` as HTTP
/// clients send it. Without a token the caller is the user named in the client's certificate, if
/// `--client-cert-auth` is set. Any thread.
public final class TokenCallers implements CallerIdentifier {

    /// Name of the metadata entry that a JSON gateway in front of this member adds. The certificate
    /// of such a call belongs to the gateway and does not identify the gateway's client.
    private static final String GATEWAY = "grpcgateway-accept";

    /// Root, at an auth revision that is never outdated. A clean-up has one attempt, which a change
    /// of users just before its entry must not void. Like kvd, etcd refuses only lower revisions.
    private static final Identity CLEAN_UP = new Identity(Account.ROOT, Long.MAX_VALUE);

    private final Tokens tokens;
    private final Supplier<ReadView> view;
    private final boolean byCertificate;

    /// @param view returns the latest published state
    /// @param byCertificate whether the certificate identifies a client that sends no token
    public TokenCallers(Tokens tokens, Supplier<ReadView> view, boolean byCertificate) {
        this.tokens = tokens;
        this.view = view;
        this.byCertificate = byCertificate;
    }

    /// Identifies the caller. While authentication is off, tokens are ignored.
    @Override
    public Identity identify(CallContext call) {
        AuthState users = view.get().users();
        if (!users.enabled()) {
            return Identity.NONE;
        }
        Identity known = TrackedCall.of(call).cachedCaller(users);
        if (known != null) {
            return known;
        }
        if (call.internal()) {
            return TrackedCall.of(call).isCleanUp() ? CLEAN_UP : memberIdentity();
        }
        Optional<KeptLogin> login = KeptLogin.of(call);
        if (login.filter(KeptLogin::hasUser).isPresent()) {
            return login.get().identify(users);
        }
        Optional<String> token = CallerIdentifier.token(call);
        if (token.isPresent()) {
            Identity caller = tokens.find(token.get(), Tokens.Accounts.of(users))
                    .orElseThrow(() -> new KvException(ErrorCode.INVALID_AUTH_TOKEN));
            login.ifPresent(kept -> kept.keep(caller, users));
            return caller;
        }
        return byCertificate && call.metadata(GATEWAY).isEmpty()
                ? call.commonName().map(name -> new Identity(name, users.revision()))
                        .orElse(Identity.NONE)
                : Identity.NONE;
    }

    @Override
    public boolean knowsLogin(CallContext call) {
        ReadView now = view.get();
        return !now.users().enabled() || CallerIdentifier.token(call)
                .filter(token -> tokens.madeBy(token) > now.appliedIndex()).isEmpty();
    }

    /// The identity of the member's own calls: root. This user cannot be deleted or lose its role
    /// while authentication is on.
    @Override
    public Identity memberIdentity() {
        AuthState users = view.get().users();
        return users.enabled() ? new Identity(Account.ROOT, users.revision()) : Identity.NONE;
    }
}
