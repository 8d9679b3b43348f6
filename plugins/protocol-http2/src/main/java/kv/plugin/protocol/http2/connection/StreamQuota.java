package kv.plugin.protocol.http2.connection;

/// Decides whether a connection may open another stream. Confined to its event loop.
///
/// All connections of a port share the memory for streams. A connection may have as many streams as
/// are still free, so a client that leaks streams leaves half to the others. A dozen such clients
/// leave nothing, so connections with few streams have a reserve.
final class StreamQuota {

    /// The number of streams that a connection may always have: a call beside a watch.
    private static final int FEWEST = 2;
    /// A connection with fewer streams than this may use the port's reserve.
    private static final int FEW = 32;
    private static final System.Logger LOG = System.getLogger(StreamQuota.class.getName());

    private final long ownLimit;
    private final int portLimit;
    private final PortStreams ofPort;
    private int own;

    /// @param ofPort the open streams of all connections
    StreamQuota(Limits limits, PortStreams ofPort) {
        this.ownLimit = limits.maxStreams() == 0 ? Long.MAX_VALUE : limits.maxStreams();
        this.portLimit = limits.portStreams();
        this.ofPort = ofPort;
    }

    /// Called with the connection's number of open streams whenever it has changed.
    void count(int streams) {
        ofPort.add(streams - own);
        own = streams;
    }

    /// @param peer the client's address, for the log
    boolean admits(String peer) {
        long free = (long) portLimit - ofPort.open();
        boolean fits = own < FEWEST || own < free || own < FEW && free + portLimit / 2 > 0;
        if (!fits && ofPort.logs(System.nanoTime())) {
            LOG.log(System.Logger.Level.WARNING, "refused a call of " + peer + ", which has " + own
                    + " open. Next: see whether it leaks streams, or give the process more memory");
        }
        return fits && own < ownLimit;
    }
}
