package kv.transport;

import java.util.Map;
import java.util.TreeMap;
import kv.api.spi.metrics.MetricRegistry;
import kv.net.RefusalLog;

/// The metrics and log lines of a [ConnectionLimiter]. Any thread.
final class ListenerReporter {

    private static final System.Logger LOG = System.getLogger(Listener.class.getName());

    private final String listenerLabel;
    private final int fileLimit;
    private final RefusalLog refusalLog = new RefusalLog(LOG);
    private final MetricRegistry.Counter acceptedCounter;
    private final MetricRegistry.Counter closedCounter;
    private final MetricRegistry.Counter fullSecondsCounter;
    private final MetricRegistry.Counter evictedCounter;
    private final MetricRegistry.Gauge fullGauge;

    ListenerReporter(ListenerConfig config, MetricRegistry metrics, int fileLimit) {
        this.listenerLabel = "the " + config.name() + " listener " + config.url();
        this.fileLimit = fileLimit;
        Map<String, String> labels = Map.of("listener", config.name());
        acceptedCounter = metrics.counter("kvd_network_connections_accepted_total",
                "The total number of connections that a listener accepted.", labels);
        closedCounter = metrics.counter("kvd_network_connections_closed_total",
                "The total number of accepted connections that have ended.", labels);
        fullSecondsCounter = metrics.counter("kvd_network_listener_full_seconds_total",
                "The total time in which a listener had no room for new connections.", labels);
        evictedCounter = metrics.counter("kvd_network_connections_evicted_total",
                "The total number of connections that a full listener has closed.", labels);
        fullGauge = metrics.gauge("kvd_network_listener_full",
                "1 while a listener has no room for new connections.",
                new TreeMap<>(Map.of("listener", config.name(), "url", config.url().toString())));
    }

    void setFull(boolean full) {
        fullGauge.set(full ? 1 : 0);
    }

    void onAccept() {
        acceptedCounter.increment();
    }

    void onClose() {
        closedCounter.increment();
    }

    void onFullForASecond() {
        fullSecondsCounter.increment();
    }

    /// @param ownLimit true if the listener's connection limit is reached, false if the limit for
    ///     open files is
    void onAcceptPaused(int connections, boolean ownLimit) {
        warn(listenerLabel + " is full, so new connections wait", ": it has " + connections
                + ". Next: find the client that holds them, or " + (ownLimit
                        ? "give the process more memory"
                        : "raise the limit of " + fileLimit + " open files"));
    }

    void onEviction(int silent, int newest) {
        for (int i = 0; i < silent + newest; i++) {
            evictedCounter.increment();
        }
        if (silent > 0) {
            warn(listenerLabel + " has closed silent connections",
                    ": " + silent + ", to make room");
        }
        if (newest > 0) {
            warn(listenerLabel + " has closed its newest connections", ": " + newest
                    + ", because the"
                    + " process needs more files. Next: raise the limit of " + fileLimit
                    + " open files");
        }
    }

    void onEvictionForMemory() {
        evictedCounter.increment();
        warn(listenerLabel + " has closed connections", ", because the stored data has grown and"
                + " needs their memory. Next: delete keys and compact, or give the process more"
                + " memory");
    }

    void onRefusalForMemory() {
        evictedCounter.increment();
        warn(listenerLabel + " admits only connections from this machine", ", because the memory"
                + " is full. Next: stop clients, give the process more memory, or delete keys and"
                + " compact with the console or with kvsh on this machine");
    }

    private void warn(String kind, String details) {
        if (refusalLog.isNew(kind)) {
            LOG.log(System.Logger.Level.WARNING, kind + details);
        }
    }
}
