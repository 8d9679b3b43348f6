package kv.plugin.protocol.http2.connection;

import kv.plugin.protocol.http2.header.RequestHead;
import kv.transport.netty.ConnectionMemory;

/// Decides whether a connection may open another stream. Confined to its event loop.
///
/// All connections of a port share the memory for streams. A connection may have as many streams as
/// are still free, so a client that leaks streams leaves half to the others. A dozen such clients
/// leave nothing, so connections with few streams have a reserve. The rule applies to two pools:
/// the port's fixed one, and that of the [ConnectionMemory], which shrinks as the data grows.
///
/// Large header fields count as further streams, by their memory.
final class StreamQuota {

    /// The number of streams that a connection may always have: a call beside a watch.
    private static final int GUARANTEED_STREAMS = 2;
    /// A connection with fewer streams than this may use the port's reserve.
    private static final int RESERVE_STREAM_LIMIT = 32;
    /// The header fields of a guaranteed stream may have this much extra memory, for a token.
    private static final int GUARANTEED_HEAD_BYTES = 4 * 1024;
    private static final System.Logger LOG = System.getLogger(StreamQuota.class.getName());

    private final long maxConnectionStreams;
    private final int maxPortStreams;
    private final PortStreams portStreams;
    private final ConnectionMemory.Account account;
    private int openCount;
    private long headBytes;
    /// The open streams, and those that their header fields count as.
    private int chargedCount;

    /// @param portStreams the open streams of all connections
    StreamQuota(Limits limits, PortStreams portStreams, ConnectionMemory.Account account) {
        this.account = account;
        this.maxConnectionStreams = limits.maxStreams() == 0 ? Long.MAX_VALUE : limits.maxStreams();
        this.maxPortStreams = limits.portStreams();
        this.portStreams = portStreams;
    }

    /// Called when a stream has begun.
    void onOpen(RequestHead head) {
        openCount++;
        headBytes += head.addedBytes();
        head.onStreamOpen();
        charge();
    }

    /// Called when a stream has ended.
    void onClose(RequestHead head) {
        openCount--;
        head.onStreamClose();
        headBytes -= head.addedBytes();
        charge();
    }

    private void charge() {
        int count = count(openCount, headBytes);
        portStreams.add(count - chargedCount);
        account.setStreamCount(Math.max(0, count - GUARANTEED_STREAMS));
        chargedCount = count;
    }

    private static int count(int streams, long bytes) {
        return (int) (streams + bytes / ConnectionMemory.STREAM_BYTES);
    }

    /// @param peer the client's address, for the log
    boolean admits(RequestHead head, String peer) {
        ConnectionMemory memory = account.memory();
        int wanted = count(openCount + 1, headBytes + head.addedBytes());
        boolean fits = openCount < GUARANTEED_STREAMS && head.addedBytes() <= GUARANTEED_HEAD_BYTES
                || fitsInto(wanted, maxPortStreams, portStreams.openCount())
                        && fitsInto(wanted, memory.streamPoolSize(), memory.streamCount());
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
                    + " open. Next: see whether it leaks streams or sends large header fields, or"
                    + " give the process more memory");
        }
    }

    private boolean fitsInto(int wantedCount, long poolSize, long usedCount) {
        long free = poolSize - usedCount;
        return wantedCount <= free
                || wantedCount <= RESERVE_STREAM_LIMIT && free + poolSize / 2 > 0;
    }
}
