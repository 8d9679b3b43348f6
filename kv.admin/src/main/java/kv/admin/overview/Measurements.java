package kv.admin.overview;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import kv.client.metrics.Scrape;

/// What the page shows of one reading of the metrics. Missing values are absent, not zero.
/// Immutable.
///
/// @param scrape the reading
record Measurements(Scrape scrape) {

    /// The services that clients use. The console itself uses the others.
    private static final Set<String> SERVICES = Set.of("etcdserverpb.KV", "etcdserverpb.Watch",
            "etcdserverpb.Lease", "v3lockpb.Lock", "v3electionpb.Election");
    private static final String TRIPS = "etcd_network_peer_round_trip_time_seconds_";

    /// Parses the Prometheus text format.
    static Measurements of(String text) {
        return new Measurements(Scrape.of(text));
    }

    /// Returns the value of a metric; empty if it is missing.
    OptionalDouble value(String name) {
        return scrape.value(name);
    }

    /// The id of the member that has these metrics; empty if they do not say.
    Optional<Long> memberId() {
        return scrape.by("server_id", "etcd_server_id", unused -> true).keySet().stream()
                .filter(id -> id.matches("[0-9a-f]{1,16}")).findFirst()
                .map(id -> Long.parseUnsignedLong(id, 16));
    }

    /// The total round-trip time of probes in seconds, by the other member's id in hex.
    Map<String, Double> tripSeconds() {
        return scrape.by("To", TRIPS + "sum", unused -> true);
    }

    /// The number of round-trip probes, by the other member's id in hex.
    Map<String, Double> trips() {
        return scrape.by("To", TRIPS + "count", unused -> true);
    }

    /// The number of calls by clients since the start, by method, without the methods that the
    /// console itself uses (status, members, alarms).
    Map<String, Double> calls() {
        return scrape.by("grpc_method", "grpc_server_started_total",
                labels -> SERVICES.contains(labels.getOrDefault("grpc_service", "")));
    }

    /// The number of all these calls.
    double requests() {
        return calls().values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
