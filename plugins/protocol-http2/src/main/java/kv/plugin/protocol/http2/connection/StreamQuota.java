package kv.plugin.protocol.http2.connection;

import kv.transport.netty.ConnectionMemory;

/// Decides whether a connection may open another stream. Confined to its event loop.
///
/// All connections of a port share the memory for streams. A connection may have as many streams as
/// are still free, so a client that leaks streams leaves half to the others. A dozen such clients
/// leave nothing, so connections with few streams have a reserve. The rule applies to two pools:
/// the port's fixed one, and that of the [ConnectionMemory], which shrinks as the data grows.
final class StreamQuota {

    /// The number of streams that a connection may always have: a call beside a watch.
    private static final int GUARANTEED_STREAMS = 2;
    /// A connection with fewer streams than this may use the port's reserve.
    private static final int RESERVE_STREAM_LIMIT = 32;
    private static final System.Logger LOG = System.getLogger(StreamQuota.class.getName());

    private final long maxConnectionStreams;
    private final int maxPortStreams;
    private final PortStreams portStreams;
    private final ConnectionMemory.Account account;
    private int openCount;

    /// @param portStreams the open streams of all connections
    StreamQuota(Limits limits, PortStreams portStreams, ConnectionMemory.Account account) {
        this.account = account;
        this.maxConnectionStreams = limits.maxStreams() == 0 ? Long.MAX_VALUE : limits.maxStreams();
        this.maxPortStreams = limits.portStreams();
        this.portStreams = portStreams;
    }

    /// Called with the connection's number of open streams whenever it has changed.
    void setOpenCount(int streams) {
        portStreams.add(streams - openCount);
        account.setStreamCount(Math.max(0, streams - GUARANTEED_STREAMS));
        openCount = streams;
    }

    /// @param peer the client's address, for the log
    boolean admits(String peer) {
        ConnectionMemory memory = account.memory();
        boolean fits = fitsInto(maxPortStreams, portStreams.openCount())
                && fitsInto(memory.streamPoolSize(), memory.streamCount());
        if (!fits) {
            reportRefusal(peer);
        }
        return fits && openCount < maxConnectionStreams;
    }

    private void reportRefusal(String peer) {
        account.memory().streamRefusals().record();
        if (portStreams.tryLogRefusal(System.nanoTime())) {
            LOG.log(System.Logger.Level.WARNING, "refused a call of " + peer
                    + ", which has " + openCount
                    + " open. Next: see whether it leaks streams, or give the process more memory");
        }
    }

    private boolean fitsInto(long poolSize, long usedCount) {
        long free = poolSize - usedCount;
        return openCount < GUARANTEED_STREAMS || openCount < free
                || openCount < RESERVE_STREAM_LIMIT && free + poolSize / 2 > 0;
    }
}
