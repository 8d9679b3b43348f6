package kv.member.config;

import java.net.URI;
import java.util.List;
import java.util.Set;

/// The listening addresses of the member. For port 0, the system assigns a free port. The lists are
/// sorted, without duplicates.
///
/// @param client addresses for clients; at least one
/// @param clientHttp addresses for HTTP clients. If there are any, `client` serves only gRPC
/// @param peer addresses for other members; at least one
/// @param metrics addresses for `/metrics` and health checks only; may be empty
/// @param admin addresses for the browser console; may be empty
/// @param console settings of the browser console
/// @param corsOrigins origins of the web pages that may send requests; `*` for all
/// @param hostWhitelist accepted `Host` headers of HTTP requests without TLS, besides addresses and
///     the member's own names; `*` for all
/// @param gateway whether the client port serves the JSON gateway under `/v3`
/// @param v2 whether the client port serves the v2 API under `/v2`
public record ListenConfig(
        List<URI> client,
        List<URI> clientHttp,
        List<URI> peer,
        List<URI> metrics,
        List<URI> admin,
        Console console,
        Set<String> corsOrigins,
        Set<String> hostWhitelist,
        boolean gateway,
        boolean v2) {

    /// Settings of the browser console, apart from its addresses and certificates.
    ///
    /// @param environment name of the environment on every page, and after a colon its colour; may
    ///     be empty
    /// @param readOnly whether the console refuses all changes
    /// @param maskedKeys patterns of keys whose values are hidden until a user reveals one
    public record Console(String environment, boolean readOnly, List<String> maskedKeys) {
    }

    /// Returns the same settings with the ports that the system has assigned.
    public ListenConfig bound(List<URI> client, List<URI> peer) {
        return new ListenConfig(client, clientHttp, peer, metrics, admin, console, corsOrigins,
                hostWhitelist, gateway, v2);
    }
}
