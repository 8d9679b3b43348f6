package kv.server.join;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import kv.api.report.JoinStatusReport;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Clock;

/// Reports to operators whether this member is `joining`, `stuck` in its join, or a `replica`. Any
/// thread.
final class JoinReport {

    /// How long after catching up a joining member is reported as stuck. Catching up may take any
    /// time, but the promotion then normally takes seconds.
    private static final long STUCK_AFTER_NS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private final BooleanSupplier joining;
    private final BooleanSupplier replica;
    private final DoubleSupplier lagSeconds;
    private volatile OptionalLong servesSinceNs = OptionalLong.empty();
    private volatile Optional<JoinObstacle> lastObstacle = Optional.empty();

    JoinReport(Clock clock, BooleanSupplier joining, BooleanSupplier replica,
            DoubleSupplier lagSeconds) {
        this.clock = clock;
        this.joining = joining;
        this.replica = replica;
        this.lagSeconds = lagSeconds;
    }

    /// Called when the member has replayed the log, and serves clients.
    void onServing() {
        servesSinceNs = OptionalLong.of(clock.nowNs());
    }

    void onObstacle(JoinObstacle latest) {
        lastObstacle = Optional.of(latest);
    }

    private String state() {
        if (!joining.getAsBoolean()) {
            return replica.getAsBoolean() ? "replica" : "";
        }
        return servesSinceNs.stream().anyMatch(sinceNs -> clock.nowNs() - sinceNs > STUCK_AFTER_NS)
                ? "stuck" : "joining";
    }

    /// The response to the call `/kvd/join`.
    ///
    /// @param otherCluster the cluster that `--join` names, if the data belongs to another
    JoinStatusReport status(Optional<Long> otherCluster) {
        Optional<JoinObstacle> shown = lastObstacle.filter(obstacle -> joining.getAsBoolean());
        return new JoinStatusReport(state(), shown.map(JoinObstacle::getMessage).orElse(""),
                shown.map(JoinObstacle::nextStep).orElse(""),
                otherCluster.map(Long::toHexString).orElse(null), reportedLagSeconds());
    }

    private Double reportedLagSeconds() {
        if (!replica.getAsBoolean()) {
            return null;
        }
        double lag = lagSeconds.getAsDouble();
        return Double.isInfinite(lag) ? -1 : lag; // JSON has no infinity
    }

    void export(MetricRegistry metrics) {
        metrics.gauge("kvd_replica_lag_seconds", "An upper bound for the age of every write that"
                + " this replica lacks; +Inf if unknown, 0 if this member is no replica.",
                Map.of(), () -> replica.getAsBoolean() ? lagSeconds.getAsDouble() : 0);
        for (String state : List.of("joining", "stuck", "replica")) {
            metrics.gauge("kvd_server_learner_state",
                    "Whether this member is joining, stuck in its join, or a replica.",
                    Map.of("state", state), () -> state().equals(state) ? 1 : 0);
        }
    }
}
