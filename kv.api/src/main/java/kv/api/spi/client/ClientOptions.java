package kv.api.spi.client;

import java.time.Duration;
import java.util.List;

/// Options of a client session.
///
/// @param endpoints URLs or `host:port`, tried in order; at least one
/// @param dialTimeout timeout for connecting to an endpoint
/// @param keepAliveTime idle time after which a ping is sent; zero for no pings
/// @param keepAliveTimeout timeout for the ping's response, after which the connection is closed;
///     zero for gRPC's default of 20 seconds
/// @param maxReceiveBytes maximum size of a response message
/// @param tls certificates
public record ClientOptions(
        List<String> endpoints,
        Duration dialTimeout,
        Duration keepAliveTime,
        Duration keepAliveTimeout,
        int maxReceiveBytes,
        ClientTls tls) {

    /// Creates options without certificates.
    public ClientOptions(List<String> endpoints, Duration dialTimeout, Duration keepAliveTime,
            Duration keepAliveTimeout, int maxReceiveBytes) {
        this(endpoints, dialTimeout, keepAliveTime, keepAliveTimeout, maxReceiveBytes,
                ClientTls.NONE);
    }

    /// Creates options for these endpoints, with the timeouts and limits that are etcdctl's
    /// defaults.
    public static ClientOptions to(List<String> endpoints) {
        return new ClientOptions(
                List.copyOf(endpoints),
                Duration.ofSeconds(2),
                Duration.ofSeconds(2),
                Duration.ofSeconds(6),
                Integer.MAX_VALUE);
    }

    /// Returns the same options with certificates.
    public ClientOptions with(ClientTls certificates) {
        return new ClientOptions(endpoints, dialTimeout, keepAliveTime, keepAliveTimeout,
                maxReceiveBytes, certificates);
    }
}
