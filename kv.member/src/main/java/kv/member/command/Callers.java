package kv.member.command;

import java.util.Optional;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;

/// Identifies the user of a call. Any thread.
public interface Callers {

    /// Identifies no caller, for a cluster without authentication.
    Callers UNKNOWN = new Callers() {
        @Override
        public Identity of(CallContext call) {
            return Identity.NONE;
        }

        @Override
        public boolean knowsLogin(CallContext call) {
            return true;
        }

        @Override
        public Identity itself() {
            return Identity.NONE;
        }
    };

    /// The user who makes a call, at the current authentication revision.
    ///
    /// @throws kv.api.KvException if the call's credentials are invalid
    Identity of(CallContext call);

    /// Whether this member has applied the login that created a call's token. If not, [#of] rejects
    /// the token, although it may be valid.
    boolean knowsLogin(CallContext call);

    /// The identity under which the member proposes its own commands.
    Identity itself();

    /// The token in a call's metadata.
    static Optional<String> token(CallContext call) {
        String scheme = "Bearer ";
        return call.metadata("token").or(() -> call.metadata("authorization"))
                .map(text -> text.startsWith(scheme) ? text.substring(scheme.length()) : text);
    }
}
