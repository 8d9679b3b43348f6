package kv.transport.peer.link;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.spi.metrics.MetricRegistry;

/// etcd's metrics of snapshots sent to one peer or received from it. Any thread.
final class SnapshotCounts {

    private static final double NS_PER_SECOND = 1e9;
    private static final double[] SECONDS = new double[10];

    static {
        for (int i = 0; i < SECONDS.length; i++) {
            SECONDS[i] = 0.1 * (1 << i);
        }
    }

    private final AtomicInteger inflight = new AtomicInteger();
    private final MetricRegistry.Counter successes;
    private final MetricRegistry.Counter failures;
    private final MetricRegistry.Histogram seconds;

    private SnapshotCounts(
            MetricRegistry metrics, String way, String verb, Map<String, String> peer) {
        String prefix = "etcd_network_snapshot_" + way;
        successes = metrics.counter(prefix + "_success",
                "Total number of successful snapshot " + verb, peer);
        failures = metrics.counter(prefix + "_failures",
                "Total number of snapshot " + way + " failures", peer);
        seconds = metrics.histogram(prefix + "_total_duration_seconds",
                "Total latency distributions of v3 snapshot " + verb, peer, SECONDS);
        metrics.gauge(prefix + "_inflights_total",
                "Total number of inflight snapshot " + verb, peer, inflight::get);
    }

    /// The metrics of one peer for both directions, each created on first use.
    static final class Directions {

        private final MetricRegistry metrics;
        private final String peer;
        private SnapshotCounts sent;
        private SnapshotCounts received;

        Directions(MetricRegistry metrics, long peerId) {
            this.metrics = metrics;
            this.peer = Long.toHexString(peerId);
        }

        synchronized SnapshotCounts sent() {
            if (sent == null) {
                sent = new SnapshotCounts(metrics, "send", "sends", Map.of("To", peer));
            }
            return sent;
        }

        synchronized SnapshotCounts received() {
            if (received == null) {
                received = new SnapshotCounts(metrics, "receive", "receives", Map.of("From", peer));
            }
            return received;
        }
    }

    void begin() {
        inflight.incrementAndGet();
    }

    void succeeded(long tookNs) {
        inflight.decrementAndGet();
        successes.increment();
        seconds.observe(tookNs / NS_PER_SECOND);
    }

    void failed() {
        inflight.decrementAndGet();
        failures.increment();
    }
}
