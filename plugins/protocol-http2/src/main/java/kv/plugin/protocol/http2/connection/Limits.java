package kv.plugin.protocol.http2.connection;

import kv.api.spi.memory.ClientMemory;

/// Limits of one connection. The constants are far above the needs of etcd clients. Immutable.
///
/// @param maxStreams concurrent requests; further ones are refused with REFUSED_STREAM, so that the
///        client may retry them; 0 for no limit
/// @param pingMinMs minimum interval between the pings of an idle client in milliseconds; more
///     frequent pings end the connection
/// @param pingIdleMs idle time in milliseconds after which the server sends a ping; 0 for never
/// @param pingTimeoutMs time in milliseconds to wait for the response to that ping before the
///     connection is closed; 0 for no limit
/// @param memory shared with all other connections
public record Limits(
        long maxStreams, long pingMinMs, long pingIdleMs, long pingTimeoutMs, ClientMemory memory) {

    /// The receive window of a near connection, and the largest one of a new stream on it.
    static final int RECEIVE_WINDOW_BYTES = 1024 * 1024;

    /// Maximum size of a request's header fields, counted as in HPACK (RFC 7541 §4.1). etcd's gRPC
    /// library has the same limit.
    static final int HEADER_LIST_BYTES = 16 * 1024 * 1024;

    /// Maximum size of a frame in both directions. Every peer must accept this size (RFC 9113
    /// §4.2).
    static final int FRAME_BYTES = 16 * 1024;

    /// Length of the socket's queue above which large responses pause, so that small ones are not
    /// delayed. The system's buffer takes as much again.
    static final int SOCKET_AHEAD_BYTES = 256 * 1024;

    /// What a connection may hold of unread requests without counting it. Thousands of connections
    /// may each do so.
    static final int UNREAD_STEP_BYTES = 4 * 1024 + 1;

    /// Number of reads of up to 64 KiB after which the other connections have their turn.
    static final int READS_IN_TURN = 4;

    /// Time in which a frame or header block must arrive completely, in seconds.
    static final int HALF_FRAME_S = 60;

    /// Time to send the GOAWAY frame after a client error before the connection is closed, in
    /// milliseconds.
    static final int LAST_WRITE_MS = 1_000;

    /// Time after which a connection is closed if the client reads none of its responses, in
    /// seconds.
    static final int STALLED_S = 300;

    /// The receive window of a new stream until the client has seen the server's settings.
    static final int DEFAULT_WINDOW_BYTES = 0xFFFF;

    /// About the memory of a watch stream without its watchers.
    private static final int STREAM_BYTES = 2 * 1024;
    private static final int FEWEST_HALF_CLOSED = 1024;
    /// Streams may take this many times the memory for unread requests: an eighth of the heap.
    private static final int STREAMS_FACTOR = 4;
    private static final int FEWEST_PORT_STREAMS = 8192;
    private static final int WAITING_STREAMS = 512;
    private static final int WIDE_WINDOWS_SHARE = 3;
    private static final int SMALLEST_WINDOW_BYTES = 8 * 1024;

    /// Maximum number of [HalfClosedStreams]. It grows with the memory.
    int halfClosedStreams() {
        return Math.clamp(
                memory.unread().limitBytes() / STREAM_BYTES, FEWEST_HALF_CLOSED, Integer.MAX_VALUE);
    }

    /// Maximum number of streams of all connections together. It grows with the memory.
    int portStreams() {
        return Math.clamp(memory.unread().limitBytes() / STREAM_BYTES * STREAMS_FACTOR,
                FEWEST_PORT_STREAMS, Integer.MAX_VALUE);
    }

    /// The sum of the wide [ReceiveWindows] of all connections.
    long wideWindowsBytes() {
        return memory.unread().limitBytes() / WIDE_WINDOWS_SHARE;
    }

    /// The same limits, but the client may ping at any interval.
    public Limits withAnyPings() {
        return new Limits(maxStreams, 0, pingIdleMs, pingTimeoutMs, memory);
    }

    /// What a client may send on a stream without being asked. It is so little that hundreds of
    /// requests can wait for memory.
    int streamWindowBytes() {
        return Math.clamp(memory.unread().limitBytes() / WAITING_STREAMS,
                SMALLEST_WINDOW_BYTES, RECEIVE_WINDOW_BYTES);
    }
}
