package kv.member.call;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;

/// Identifies the user of a call. Any thread.
public interface CallerIdentifier {

    /// Identifies no caller, for a cluster without authentication.
    CallerIdentifier UNKNOWN = new CallerIdentifier() {
        @Override
        public Identity identify(CallContext call) {
            return Identity.NONE;
        }

        @Override
        public boolean knowsLogin(CallContext call) {
            return true;
        }

        @Override
        public Identity memberIdentity() {
            return Identity.NONE;
        }
    };

    /// The user who makes a call, at the current authentication revision.
    ///
    /// @throws kv.api.KvException if the call's credentials are invalid
    Identity identify(CallContext call);

    /// Whether this member can validate a call's token: it has applied the login that created the
    /// token, or a plugin has checked it. If not, [#identify] rejects the token, although it may be
    /// valid.
    boolean knowsLogin(CallContext call);

    /// Has a plugin check the token of a call whose login is not known.
    ///
    /// @param requestBytes the size of the request that waits for the check
    /// @return completes when [#identify] can validate the token, or fails with a [KvException];
    ///     empty if no plugin is responsible
    default Optional<CompletableFuture<?>> askPlugin(CallContext call, int requestBytes) {
        return Optional.empty();
    }

    /// Ends a stream when its token expires or is withdrawn, if a plugin is responsible for that
    /// token.
    ///
    /// @param revoked ends the stream; called on the call's event loop
    /// @param ended the clean-up that must run when the stream has ended
    /// @return the clean-up to run instead of `ended`, which includes it
    default Runnable endOnInvalidToken(CallContext call, Consumer<KvException> revoked,
            Runnable ended) {
        return ended;
    }

    /// The identity under which the member proposes its own commands.
    Identity memberIdentity();

    /// The token in a call's metadata; empty if a [KeptLogin] has taken its place.
    static Optional<String> token(CallContext call) {
        if (KeptLogin.of(call).filter(KeptLogin::hasUser).isPresent()) {
            return Optional.empty();
        }
        String scheme = "Bearer ";
        return call.metadata("token").or(() -> call.metadata("authorization"))
                .map(text -> text.startsWith(scheme) ? text.substring(scheme.length()) : text);
    }
}
