package kv.api.spi.authentication;

import java.util.concurrent.CompletionStage;

/// Authenticates external tokens or passwords, and maps them to users of the cluster. [#handles]
/// and [#check] are called on event loops, by several threads, and must not block.
///
/// The member remembers a valid token until it expires, and has it checked again once a minute
/// while it is in use; after a pause, its next call waits for that check. A password is checked at
/// each login. Neither is written to the Raft log.
public interface Authenticator extends AutoCloseable {

    /// Whether this plugin is responsible for a credential, judged by its form alone, such as the
    /// issuer of a token or the prefix of a name. If so, nobody else checks it.
    ///
    /// The password of a login is offered as a token first. Logins of `root` and valid tokens of
    /// the cluster are not offered. Nor is anything shaped like a token that the cluster may yet
    /// issue: a number, alone or after the first dot.
    boolean handles(Credential credential);

    /// Checks a credential that this plugin [handles][#handles].
    ///
    /// @return the verdict. The stage fails if no verdict can be reached, for example because a
    ///     server is down; the client then gets `Unavailable`, as it does after the member's
    ///     request timeout
    CompletionStage<Verdict> check(Credential credential);

    /// Releases connections and threads when the member has stopped.
    @Override
    default void close() {
        // nothing to release
    }
}
