package kv.transport.peer.link;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import kv.api.spi.metrics.MetricRegistry;

/// etcd's metrics for one peer.
///
/// @param sentBytes bytes sent to the peer
/// @param receivedBytes bytes received from the peer
/// @param sendFailures messages that did not reach the peer
/// @param receiveFailures malformed frames and messages from the peer
/// @param disconnects how often the peer became unreachable
/// @param roundTripSeconds round-trip times of probes
/// @param snapshots snapshots sent to the peer and received from it
/// @param registry has all series of the peer
record PeerCounts(
        MetricRegistry.Counter sentBytes,
        MetricRegistry.Counter receivedBytes,
        MetricRegistry.Counter sendFailures,
        MetricRegistry.Counter receiveFailures,
        MetricRegistry.Counter disconnects,
        MetricRegistry.Histogram roundTripSeconds,
        SnapshotCounts.Directions snapshots,
        PeerRegistry registry) {

    private static final double[] ROUND_TRIPS = new double[16];

    static {
        for (int i = 0; i < ROUND_TRIPS.length; i++) {
            ROUND_TRIPS[i] = 0.0001 * (1 << i);
        }
    }

    static PeerCounts of(MetricRegistry all, long local, long id) {
        PeerRegistry metrics = new PeerRegistry(all);
        String peer = Long.toHexString(id);
        Map<String, String> to = Map.of("To", peer);
        Map<String, String> from = Map.of("From", peer);
        return new PeerCounts(
                metrics.counter("etcd_network_peer_sent_bytes_total",
                        "The total number of bytes sent to peers.", to),
                metrics.counter("etcd_network_peer_received_bytes_total",
                        "The total number of bytes received from peers.", from),
                metrics.counter("etcd_network_peer_sent_failures_total",
                        "The total number of send failures from peers.", to),
                metrics.counter("etcd_network_peer_received_failures_total",
                        "The total number of receive failures from peers.", from),
                metrics.counter("etcd_network_disconnected_peers_total",
                        "The total number of disconnected peers.", pair(local, id)),
                metrics.histogram("etcd_network_peer_round_trip_time_seconds",
                        "Round-Trip-Time histogram between peers", to, ROUND_TRIPS),
                new SnapshotCounts.Directions(metrics, id), metrics);
    }

    /// Registers the gauges that show that the peer is known, and whether it is reachable.
    void bindGauges(long local, long id, BooleanSupplier active) {
        registry.gauge("etcd_network_active_peers",
                "The current number of active peer connections.", pair(local, id),
                () -> active.getAsBoolean() ? 1 : 0);
        registry.gauge("etcd_network_known_peers", "The current number of known peers.",
                pair(local, id), () -> 1);
    }

    private static Map<String, String> pair(long local, long id) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("Local", Long.toHexString(local));
        labels.put("Remote", Long.toHexString(id));
        return labels;
    }
}
