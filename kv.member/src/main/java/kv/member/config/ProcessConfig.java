package kv.member.config;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;

/// Settings of the process: its metrics and diagnostics, and the system features that it uses.
///
/// @param extensive whether the metrics include the durations of gRPC calls by method
/// @param debugging whether the client port serves flight recordings and thread dumps, and lets
///        callers change the log level
/// @param slowRequestNs duration above which client requests are logged
/// @param locksMemory whether to keep the process's memory out of swap
/// @param sharesPorts whether other processes may listen on the same TCP ports (`SO_REUSEPORT`)
/// @param proxy the HTTP proxy that can run in place of the member
/// @param tracing where traces are sent; empty for nowhere
/// @param localAddress the address from which connections to peers are opened; empty for any
/// @param audit what is recorded, and where
public record ProcessConfig(boolean extensive, boolean debugging, long slowRequestNs,
        boolean locksMemory, boolean sharesPorts, Proxy proxy, Optional<Tracing> tracing,
        Optional<InetAddress> localAddress, Audit audit) {

    /// Settings of the audit.
    ///
    /// @param toFile whether records go to a file, beside the plugins
    /// @param file its path; empty for the one in the data directory
    /// @param maxBytes the size of the file and its predecessors together
    /// @param writes whether all writes are recorded
    public record Audit(boolean toFile, Optional<Path> file, long maxBytes, boolean writes) {
    }

    /// Settings of distributed tracing.
    ///
    /// @param address the address of the collector
    /// @param service the name of the service in the traces
    /// @param instance the name of this member in the traces; may be empty
    /// @param perMillion how many of a million requests are traced, apart from those whose callers
    ///     trace them
    public record Tracing(String address, String service, String instance, int perMillion) {
    }

    /// Settings of the HTTP proxy of etcd 3.4.
    ///
    /// @param mode whether to start the proxy with a new data directory
    /// @param fallback whether to start it if the discovery service already has all members
    /// @param failureWaitMs time for which a URL is not used after a failed request
    /// @param refreshMs interval at which the proxy asks for the cluster's members
    /// @param connectMs timeout for connecting to a member; 0 for none
    /// @param responseMs timeout for the beginning of a response; 0 for none
    public record Proxy(ProxyMode mode, boolean fallback, long failureWaitMs, long refreshMs,
            long connectMs, long responseMs) {
    }

    /// What the HTTP proxy forwards.
    public enum ProxyMode {
        /// There is no proxy.
        OFF,
        /// Only GET requests.
        READONLY,
        /// All requests.
        ON
    }
}
