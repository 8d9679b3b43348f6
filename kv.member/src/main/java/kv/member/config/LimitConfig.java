package kv.member.config;

/// Limits for client requests and for the cluster.
///
/// @param quotaBytes database size at which writes are rejected; 0 or negative for no limit
/// @param memoryBytes the memory that the member may use; `Long.MAX_VALUE` for that of its process
/// @param watcherMemoryPercent the percentage of the heap for watchers
/// @param maxEventLoops maximum number of threads that serve the connections of clients
/// @param maxRequestBytes maximum size of a replicated request
/// @param maxTxnOps maximum number of operations in a transaction
/// @param maxConcurrentStreams maximum number of streams on an HTTP/2 connection, unsigned 32 bits
/// @param maxLearners maximum number of learners in the cluster
/// @param slowApplyNs duration above which reads and writes are logged
/// @param keepAlive pings on client connections
public record LimitConfig(
        long quotaBytes,
        long memoryBytes,
        int watcherMemoryPercent,
        int maxEventLoops,
        int maxRequestBytes,
        int maxTxnOps,
        long maxConcurrentStreams,
        int maxLearners,
        long slowApplyNs,
        KeepAlive keepAlive) {

    /// etcd's default quota.
    public static final long DEFAULT_QUOTA_BYTES = 2L << 30;

    /// Keep-alive pings on client connections, in milliseconds.
    ///
    /// @param minMs minimum interval of a client's pings; a client that pings more often is
    ///        disconnected
    /// @param intervalMs idle time after which the server pings a client; 0 turns pings off
    /// @param timeoutMs time to wait for the response before closing the connection; 0 for no limit
    public record KeepAlive(long minMs, long intervalMs, long timeoutMs) {
    }
}
