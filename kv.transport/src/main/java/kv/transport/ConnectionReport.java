package kv.transport;

import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;
import kv.net.RefusalLog;

/// The metrics and log lines of a [ConnectionLimiter]. Any thread.
final class ConnectionReport {

    private static final System.Logger LOG = System.getLogger(Listener.class.getName());

    private final String listener;
    private final int fileLimit;
    private final RefusalLog repeats = new RefusalLog(LOG);
    private final MetricRegistry.Counter accepted;
    private final MetricRegistry.Counter closed;
    private final MetricRegistry.Counter full;
    private final MetricRegistry.Counter evicted;

    ConnectionReport(ListenerConfig config, MetricRegistry metrics, int fileLimit) {
        this.listener = "the " + config.name() + " listener " + config.url();
        this.fileLimit = fileLimit;
        Map<String, String> labels = Map.of("listener", config.name());
        accepted = metrics.counter("kvd_network_connections_accepted_total",
                "The total number of connections that a listener accepted.", labels);
        closed = metrics.counter("kvd_network_connections_closed_total",
                "The total number of accepted connections that have ended.", labels);
        full = metrics.counter("kvd_network_listener_full_seconds_total",
                "The total time in which a listener had no room for new connections.", labels);
        evicted = metrics.counter("kvd_network_connections_evicted_total",
                "The total number of connections that a full listener has closed.", labels);
    }

    void accepted() {
        accepted.increment();
    }

    void closed() {
        closed.increment();
    }

    void fullForASecond() {
        full.increment();
    }

    /// @param ownLimit true if the listener's connection limit is reached, false if the limit for
    ///     open files is
    void paused(int connections, boolean ownLimit) {
        warn(listener + " is full, so new connections wait", ": it has " + connections
                + ". Next: find the client that holds them, or " + (ownLimit
                        ? "give the process more memory"
                        : "raise the limit of " + fileLimit + " open files"));
    }

    void evicted(int silent, int newest) {
        for (int i = 0; i < silent + newest; i++) {
            evicted.increment();
        }
        if (silent > 0) {
            warn(listener + " has closed silent connections", ": " + silent + ", to make room");
        }
        if (newest > 0) {
            warn(listener + " has closed its newest connections", ": " + newest + ", because the"
                    + " process needs more files. Next: raise the limit of " + fileLimit
                    + " open files");
        }
    }

    private void warn(String kind, String details) {
        if (repeats.isNew(kind)) {
            LOG.log(System.Logger.Level.WARNING, kind + details);
        }
    }
}
