package kv.admin.overview;

import java.util.Optional;
import java.util.OptionalDouble;
import kv.client.metrics.Buckets;
import kv.client.metrics.Scrape;

/// One point of the charts: what happened between two readings of a member's metrics. Values that
/// the member does not measure are empty. Immutable.
///
/// @param requests client requests per second
/// @param putMillis mean duration of puts and transactions
/// @param getMillis mean duration of reads
/// @param slowPutMillis 99th percentile of the duration of puts and transactions
/// @param bytes size of the database
/// @param leaderChanges number of leader changes
record Sample(
        Optional<Double> requests,
        Optional<Double> putMillis,
        Optional<Double> getMillis,
        Optional<Double> slowPutMillis,
        Optional<Double> bytes,
        Optional<Double> leaderChanges) {

    static final String DURATION = "etcd_server_request_duration_seconds";

    /// A point without values.
    static final Sample MISSING = of(Scrape.of(""), Scrape.of(""), Optional.empty());

    /// @param requests client requests per second, without those of the console
    static Sample of(Scrape now, Scrape before, Optional<Double> requests) {
        Buckets puts = durations("Put|Txn", now).since(durations("Put|Txn", before));
        Buckets gets = durations("Range", now).since(durations("Range", before));
        return new Sample(requests, millis(puts.mean()), millis(gets.mean()),
                millis(puts.quantile(0.99)),
                rounded(now.value("etcd_mvcc_db_total_size_in_bytes")),
                rounded(growth("etcd_server_leader_changes_seen_total", now, before)));
    }

    private static Buckets durations(String types, Scrape scrape) {
        return scrape.histogram(DURATION, labels -> labels.getOrDefault("type", "").matches(types));
    }

    private static OptionalDouble growth(String counter, Scrape now, Scrape before) {
        OptionalDouble value = now.value(counter);
        OptionalDouble earlier = before.value(counter);
        return value.isEmpty() || earlier.isEmpty() ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(0, value.getAsDouble() - earlier.getAsDouble()));
    }

    private static Optional<Double> millis(OptionalDouble seconds) {
        return seconds.isEmpty() ? Optional.empty()
                : rounded(OptionalDouble.of(seconds.getAsDouble() * 1_000));
    }

    /// Rounds to a thousandth, which keeps the document short.
    private static Optional<Double> rounded(OptionalDouble value) {
        return value.isEmpty() ? Optional.empty()
                : Optional.of(Math.round(value.getAsDouble() * 1_000) / 1_000.0);
    }
}
