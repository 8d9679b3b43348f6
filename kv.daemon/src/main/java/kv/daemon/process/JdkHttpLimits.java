package kv.daemon.process;

import java.util.Map;
import kv.api.process.OpenFileLimit;

/// Limits the connections of the JDK's HTTP server, which serves the metrics ports without TLS.
/// That server takes its limits only from system properties, so they belong to the process, and
/// an embedded server leaves them alone.
public final class JdkHttpLimits {

    private static final int MIN_CONNECTIONS = 4;
    private static final int MAX_CONNECTIONS = 256;
    /// A connection can hold a head and an unread response, half a megabyte together.
    private static final long HEAP_BYTES_PER_CONNECTION = 2 << 20;
    private static final int REQUEST_TIMEOUT_SECONDS = 5;
    private static final int CHECK_INTERVAL_MS = 1000;
    private static final int MAX_HEADER_BYTES = 64 << 10;

    private JdkHttpLimits() {
    }

    /// Sets the limits that the operator has not set. Call it before the first server is created.
    public static void install() {
        int connections = Math.clamp(Math.min(OpenFileLimit.ofProcess().minConnectionsPerPort(),
                        Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_CONNECTION),
                MIN_CONNECTIONS, MAX_CONNECTIONS);
        Map.of("jdk.httpserver.maxConnections", connections,
                // A scraper that leaks connections must not lock out health probes.
                "sun.net.httpserver.maxIdleConnections", connections / 2,
                "sun.net.httpserver.maxReqTime", REQUEST_TIMEOUT_SECONDS,
                "sun.net.httpserver.clockTick", CHECK_INTERVAL_MS,
                "sun.net.httpserver.maxReqHeaderSize", MAX_HEADER_BYTES)
                .forEach((name, value) ->
                        System.getProperties().putIfAbsent(name, value.toString()));
    }
}
