package kv.server.port;

import java.util.Map;
import java.util.Optional;
import kv.api.spi.memory.Refusals;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.log.Log;

/// Shows in the log and in metrics that clients are refused for lack of one resource, or that
/// calls of one kind fail for lack of time. One thread calls [#onSecond()]; any may read.
final class Shortage {

    /// How long a shortage is shown after its last refusal.
    static final int SHOWN_SECONDS = 600;

    private static final int LOG_INTERVAL_SECONDS = 60;
    private static final Log LOG = Log.of(Shortage.class);

    private final String resource;
    private final Refusals refusals;
    private final Warning warning;
    private long seconds;
    private long shownUntilSeconds;
    private long nextLogSeconds;
    private volatile long refusedTotal;
    /// Empty while no shortage is shown.
    private volatile Optional<Refusals.Batch> latest = Optional.empty();

    /// @param holderField the field of the line that names the client
    private record Warning(String message, String holderField, String nextStep) {
    }

    private Shortage(String resource, Refusals refusals, Warning warning) {
        this.resource = resource;
        this.refusals = refusals;
        this.warning = warning;
    }

    static Shortage ofRoom(String resource, Refusals refusals) {
        return new Shortage(resource, refusals, new Warning("refused clients for lack of room",
                "largest-holder", "stop that client if it leaks;"
                        + " otherwise see docs/memory.md#connections-and-watchers"));
    }

    static Shortage ofTime(String kindOfCall, Refusals refusals) {
        return new Shortage(kindOfCall, refusals, new Warning(
                "the member is overloaded; calls were refused or have expired in a queue",
                "example", "find the busiest client with kvsh top --clients;"
                        + " see docs/recovery.md#a-member-is-overloaded"));
    }

    String resource() {
        return resource;
    }

    /// The client that held the most at the latest refusals, while the shortage is shown.
    Optional<String> largestHolder() {
        return latest.flatMap(Refusals.Batch::largestHolder);
    }

    void registerMetrics(MetricRegistry metrics) {
        Map<String, String> labels = Map.of("resource", resource);
        metrics.counter("kvd_client_capacity_refused_total",
                "The connections, streams, watchers or leases that were refused for lack of room,"
                        + " and the reads, writes or logins that failed in an overload.",
                labels, () -> refusedTotal);
        metrics.gauge("kvd_client_capacity_shortage",
                "1 for ten minutes after a refusal for lack of room, or an overload.",
                labels, () -> latest.isPresent() ? 1 : 0);
    }

    void onSecond() {
        seconds++;
        Refusals.Batch batch = refusals.drain();
        if (batch.count() > 0) {
            refusedTotal = refusedTotal + batch.count();
            latest = Optional.of(batch);
            shownUntilSeconds = seconds + SHOWN_SECONDS;
            logOnceAMinute();
        } else if (seconds >= shownUntilSeconds) {
            latest = Optional.empty();
        }
    }

    private void logOnceAMinute() {
        if (seconds >= nextLogSeconds) {
            nextLogSeconds = seconds + LOG_INTERVAL_SECONDS;
            LOG.warn(warning.message(), "resource", resource,
                    warning.holderField(), largestHolder().orElse("unknown"),
                    "refused-total", refusedTotal, "next-step", warning.nextStep());
        }
    }
}
