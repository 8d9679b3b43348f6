package kv.api.service;

import java.util.Optional;
import java.util.concurrent.Executor;

/// The context of one call. Immutable except for its cancellation.
///
/// On a server the protocol plugin creates it, on a client the caller does ([ClientCall]).
public interface CallContext {

    /// The event loop that owns the call's connection. Completing replies on this loop is cheapest:
    /// several completions submitted as one task need only one wake-up.
    Executor loop();

    /// The deadline as a value of [System#nanoTime()]; [Long#MAX_VALUE] if the caller set none.
    long deadlineNs();

    /// The first value of a metadata entry, such as `token` or `hasleader`. Keys are lower-case.
    Optional<String> metadata(String key);

    /// The peer's address for logs, such as `127.0.0.1:41022`; empty if unknown.
    String peer();

    /// The common name in the client's verified certificate, which may be an empty text; empty if
    /// the client sent no certificate.
    default Optional<String> commonName() {
        return Optional.empty();
    }

    /// Whether the member makes the call itself, on behalf of no client. Such a call has the rights
    /// of the user `root`. Protocols do not override this.
    default boolean internal() {
        return false;
    }

    /// The memory that the protocol needs to send a response, as a multiple of its encoded size.
    default int responseCost() {
        return 2;
    }

    /// Whether the caller has cancelled the call or disconnected, or the deadline has passed. Any
    /// thread.
    boolean cancelled();

    /// Runs `action` once when the call is cancelled, or immediately if it already is. At most one
    /// action. For a stream it runs when the call has ended for any reason, including when the
    /// service ended it.
    void onCancel(Runnable action);

    /// An object that the server itself has attached to the call. No client can send one.
    default <T> Optional<T> attachment(Class<T> type) {
        return Optional.empty();
    }
}
