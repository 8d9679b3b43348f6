package kv.api.spi.http;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.service.CallContext;

/// One HTTP request and its response. Must be completed exactly once, from any thread.
public interface HttpExchange {

    /// The method in upper case, such as `GET`.
    String method();

    /// The decoded path without the query.
    String path();

    /// Query parameters in order of appearance, decoded.
    Map<String, List<String>> query();

    /// The first value of a header; names are not case-sensitive.
    Optional<String> header(String name);

    /// The complete body; empty if there is none. Limited by the listener's maximum request size.
    /// A streamed response drops it, after the task on [#loop()] that has begun the response.
    byte[] body();

    /// The peer's address, such as `127.0.0.1:41022`.
    String peer();

    /// The common name in the client's verified certificate, which may be an empty text; empty if
    /// the client sent no certificate.
    default Optional<String> commonName() {
        return Optional.empty();
    }

    /// Creates the context for one call of a service with the rights of this request's sender: the
    /// token in the header `Authorization`, with or without `Bearer`, or else the client's
    /// certificate. The call is cancelled if the client disconnects. Make it on [#loop()].
    default CallContext caller() {
        return HttpCallContext.of(this);
    }

    /// The event loop that owns the connection.
    Executor loop();

    /// Sends a complete response with `Content-Length`. For HEAD requests the body is omitted.
    ///
    /// @param status such as 200
    /// @param headers such as `Content-Type`
    void respond(int status, Map<String, String> headers, byte[] body);

    /// Starts a response of unknown length (chunked).
    HttpBody stream(int status, Map<String, String> headers);

    /// Starts a response with `Content-Length` whose body is sent in pieces. The default sends it
    /// like one of unknown length.
    ///
    /// @param lengthBytes the exact number of bytes that will be written
    default HttpBody stream(int status, Map<String, String> headers, long lengthBytes) {
        return stream(status, headers);
    }

    /// Accepts the request as the handshake of a WebSocket, which completes this exchange. Must be
    /// called before the handler returns.
    ///
    /// @param subprotocol the selected one of those that the client has offered; empty for none
    /// @return empty, without having responded, if the request is not a valid handshake
    default Optional<WebSocket> webSocket(String subprotocol) {
        return Optional.empty();
    }

    /// The rest of the request's body if it may still be arriving, which only happens on paths for
    /// which [HttpHandler#takesOpenBody] is true. [#body()] is empty then.
    default Optional<OpenBody> openBody() {
        return Optional.empty();
    }

    /// Declares that the response may wait for any time, as that of a watch does. A server that
    /// stops does not wait for its end. Any thread.
    default void mayIdle() {
        // ignored by default: the server then waits as for any other response
    }

    /// Runs `action` if the client disconnects before the response is complete.
    void onClose(Runnable action);

    /// A streamed response in progress. Used by one thread at a time.
    interface HttpBody {

        /// Whether the connection can take more. Data written while this is false is buffered
        /// without a limit. Any thread.
        default boolean ready() {
            return true;
        }

        /// Runs `action` on the connection's event loop each time the body becomes [#ready] again.
        /// At most one action; set it before calling [#ready].
        default void onReady(Runnable action) {
            // nothing to do: this default is always ready
        }

        /// Sends one piece, which is one chunk if the length is unknown.
        void write(byte[] piece);

        /// Ends the response.
        void end();

        /// Ends the response before it is complete, so that the client notices the error if the
        /// protocol permits. The default ends it normally.
        default void breakOff() {
            end();
        }
    }
}
