package kv.client.members;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import kv.client.metrics.Scrape;

/// How one member does. Values that the member's metrics do not contain are empty. Immutable.
///
/// @param syncSeconds the 99th percentile of the time to sync the log
/// @param commitSeconds the 99th percentile of the time to commit to the storage engine
/// @param tripSeconds the mean round-trip time to each other member, by its id in hexadecimal
/// @param certificateExpiry when the first of the member's certificates expires
public record MemberFigures(
        OptionalDouble syncSeconds,
        OptionalDouble commitSeconds,
        Map<String, Double> tripSeconds,
        Optional<Instant> certificateExpiry) {

    /// The histogram of log syncs.
    public static final String SYNC = "etcd_disk_wal_fsync_duration_seconds";
    private static final String COMMIT = "etcd_disk_backend_commit_duration_seconds";
    private static final String TRIP = "etcd_network_peer_round_trip_time_seconds";
    private static final String EXPIRY = "kvd_tls_certificate_expiry_timestamp_seconds";

    /// Computes the figures of the time between two readings.
    ///
    /// @param earlier an empty reading for the time since the member's start
    public static MemberFigures of(Scrape now, Scrape earlier) {
        Map<String, Double> trips = new TreeMap<>();
        now.by("To", TRIP + "_count", unused -> true).keySet().forEach(peer ->
                trip(peer, now, earlier).ifPresent(mean -> trips.put(peer, mean)));
        return new MemberFigures(slowest(SYNC, now, earlier), slowest(COMMIT, now, earlier), trips,
                now.by("port", EXPIRY, unused -> true).values().stream()
                        .filter(seconds -> seconds > 0) // 0 for a port without a certificate
                        .min(Double::compare)
                        .map(seconds -> Instant.ofEpochSecond(seconds.longValue())));
    }

    /// The 99th percentile between the readings, or since the start if nothing was measured between
    /// them.
    private static OptionalDouble slowest(String name, Scrape now, Scrape earlier) {
        var all = now.histogram(name);
        OptionalDouble recent = all.since(earlier.histogram(name)).quantile(0.99);
        return recent.isPresent() ? recent : all.quantile(0.99);
    }

    private static OptionalDouble trip(String peer, Scrape now, Scrape earlier) {
        var all = now.histogram(TRIP, labels -> peer.equals(labels.get("To")));
        var before = earlier.histogram(TRIP, labels -> peer.equals(labels.get("To")));
        OptionalDouble recent = all.since(before).mean();
        return recent.isPresent() ? recent : all.mean();
    }
}
