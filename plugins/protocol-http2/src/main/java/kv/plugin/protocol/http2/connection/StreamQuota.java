package kv.plugin.protocol.http2.connection;

import java.util.concurrent.atomic.AtomicInteger;

/// Decides whether a connection may open another stream. Confined to its event loop.
///
/// All connections of a port share the memory for streams. One may have as many as are still free,
/// so a client that leaks them leaves half to the others.
final class StreamQuota {

    /// A connection may always have a call beside a watch.
    private static final int FEWEST = 2;
    private static final System.Logger LOG = System.getLogger(StreamQuota.class.getName());

    private final long ownLimit;
    private final int portLimit;
    private final AtomicInteger ofPort;
    private int own;
    private boolean logged;

    /// @param ofPort the open streams of all connections
    StreamQuota(Limits limits, AtomicInteger ofPort) {
        this.ownLimit = limits.maxStreams() == 0 ? Long.MAX_VALUE : limits.maxStreams();
        this.portLimit = limits.portStreams();
        this.ofPort = ofPort;
    }

    /// Called with the connection's number of open streams whenever it has changed.
    void count(int streams) {
        ofPort.addAndGet(streams - own);
        own = streams;
    }

    /// @param peer the client's address, for the log
    boolean admits(String peer) {
        boolean fits = own < FEWEST || own < portLimit - ofPort.get();
        if (!fits && !logged) {
            logged = true;
            LOG.log(System.Logger.Level.WARNING, "refused a call of " + peer + ", which has " + own
                    + " open. Next: see whether it leaks streams, or give the process more memory");
        }
        return fits && own < ownLimit;
    }
}
