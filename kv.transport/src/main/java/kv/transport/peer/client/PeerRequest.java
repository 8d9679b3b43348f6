package kv.transport.peer.client;

import java.net.URI;
import java.util.Map;

/// A request to a peer with one response.
///
/// @param method such as `POST`
/// @param url the peer's URL; its path is ignored
/// @param path such as `/raft`
/// @param headers in addition to those that HTTP requires
/// @param body may be empty
/// @param timeoutMs time limit until the response is complete, including the time to connect
/// @param repeatable whether the peer may receive the request twice without harm
public record PeerRequest(String method, URI url, String path, Map<String, String> headers,
        byte[] body, long timeoutMs, boolean repeatable) {

    private static final byte[] NO_BODY = {};

    /// Creates a request that is repeatable only if its method is GET.
    public PeerRequest(String method, URI url, String path, Map<String, String> headers,
            byte[] body, long timeoutMs) {
        this(method, url, path, headers, body, timeoutMs, method.equals("GET"));
    }

    /// A GET request without a body.
    public static PeerRequest get(URI url, String path, long timeoutMs) {
        return new PeerRequest("GET", url, path, Map.of(), NO_BODY, timeoutMs);
    }

    /// Returns the same request, marked as repeatable.
    public PeerRequest asRepeatable() {
        return new PeerRequest(method, url, path, headers, body, timeoutMs, true);
    }
}
