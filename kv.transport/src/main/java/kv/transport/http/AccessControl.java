package kv.transport.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kv.transport.http.websocket.Handshake;

/// Access control for HTTP requests on the client port: `--cors`, `--host-whitelist`, and etcd's
/// path alias `/v3beta`. Does not apply to gRPC, the peer port and the metrics port. Immutable.
///
/// @param enforced whether the port has access control; if not, the other values are ignored
/// @param origins allowed origins; if empty or if it contains `*`, all are allowed
/// @param hosts allowed host names without port; if empty or if it contains `*`, all are allowed
public record AccessControl(boolean enforced, Set<String> origins, Set<String> hosts) {

    private static final String OLD_GATEWAY = "/v3beta/";
    private static final String GATEWAY = "/v3/";

    /// Copies the sets, so that the record is immutable.
    public AccessControl {
        origins = Set.copyOf(origins);
        hosts = Set.copyOf(hosts);
    }

    /// No access control, for the peer port.
    public static AccessControl none() {
        return new AccessControl(false, Set.of(), Set.of());
    }

    /// The default of the client port, as in etcd: everything is allowed.
    public static AccessControl open() {
        return new AccessControl(true, Set.of(), Set.of());
    }

    /// Returns the settings for a TLS connection. They allow any host, because DNS rebinding does
    /// not work with TLS.
    AccessControl overTls() {
        return new AccessControl(enforced, origins, Set.of());
    }

    /// Returns the path that selects the request's handler. It differs from the requested path only
    /// for the alias `/v3beta`.
    String path(String asked) {
        return enforced && asked.startsWith(OLD_GATEWAY)
                ? GATEWAY + asked.substring(OLD_GATEWAY.length()) : asked;
    }

    /// Returns a response if the request must not reach a handler: status 421 if the host is not
    /// allowed, which prevents DNS rebinding, status 403 for a WebSocket from a foreign origin, or
    /// the response to OPTIONS.
    Optional<Answer> intercept(HttpRequest request) {
        if (!enforced) {
            return Optional.empty();
        }
        String host = withoutPort(request.headers().get(HttpHeaderNames.HOST, ""));
        if (!allows(hosts, host)) {
            return Optional.of(Answer.misdirected(host));
        }
        if (Handshake.requested(request) && foreign(request.headers())) {
            return Optional.of(Answer.foreignOrigin());
        }
        return HttpMethod.OPTIONS.equals(request.method())
                ? Optional.of(Answer.empty()) : Optional.empty();
    }

    /// Whether a page of an origin that is not allowed has sent the request. Browsers do not apply
    /// CORS to WebSockets, so the server must.
    private boolean foreign(HttpHeaders request) {
        String origin = request.get(HttpHeaderNames.ORIGIN);
        return origin != null && !allows(origins, origin)
                && !origin.endsWith("://" + request.get(HttpHeaderNames.HOST));
    }

    /// Returns the CORS headers of the response. If all origins are allowed, every response has
    /// them, even if the request has no origin.
    Map<String, String> corsHeaders(HttpHeaders request) {
        if (!enforced || !allows(hosts, withoutPort(request.get(HttpHeaderNames.HOST, "")))) {
            return Map.of();
        }
        String origin = request.get(HttpHeaderNames.ORIGIN, "");
        boolean all = allows(origins, "*");
        if (!all && !origins.contains(origin)) {
            return Map.of();
        }
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Access-Control-Allow-Headers", "accept, content-type, authorization");
        headers.put("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE");
        headers.put("Access-Control-Allow-Origin", all ? "*" : origin);
        return headers;
    }

    private static boolean allows(Set<String> allowed, String one) {
        return allowed.isEmpty() || allowed.contains("*") || allowed.contains(one);
    }

    private static String withoutPort(String host) {
        int bracket = host.indexOf(']');
        if (host.startsWith("[") && bracket > 0) {
            return host.substring(1, bracket);
        }
        int colon = host.indexOf(':');
        return colon >= 0 && colon == host.lastIndexOf(':') ? host.substring(0, colon) : host;
    }
}
