package kv.client.call;

import java.util.stream.Stream;

/// Recognises the errors of a client that has reached a server, but does not fit it. Stateless.
public final class Handshakes {

    private Handshakes() {
    }

    /// Whether an error is about a certificate, the scheme or the port. Such an error has its own
    /// next step, and says nothing about the state of the cluster.
    public static boolean hasFailed(String error) {
        return Stream.of("handshake failed: ", "tls: ", "this port ").anyMatch(error::startsWith)
                && !error.contains("handshake timed out");
    }

    /// Whether the server has closed the connection without a reason, as a starting member does.
    public static boolean wasClosed(String error) {
        return error.startsWith("handshake failed: the server closed the connection")
                && error.contains(" starting");
    }
}
