package kv.api.spi.http;

import java.util.Set;

/// Handles the requests under some path prefixes.
public interface HttpHandler {

    /// The path prefixes of this handler, such as `/health`. A prefix covers the path itself and
    /// everything below it (`/health/…`). The server does not start if two handlers have the same
    /// prefix.
    Set<String> prefixes();

    /// Whether [#handle] may be called for this path before the request's body is complete. It must
    /// then read [HttpExchange#openBody()].
    default boolean takesOpenBody(String path) {
        return false;
    }

    /// Whether a request for this path needs a token or a password while authentication is enabled.
    /// Web pages of any origin may then send it, unless `--cors` names origins.
    default boolean needsLogin(String path) {
        return false;
    }

    /// Handles one request. Called on the connection's event loop, so it must not block. The
    /// response can be sent later, from any thread, through `exchange`.
    void handle(HttpExchange exchange);
}
