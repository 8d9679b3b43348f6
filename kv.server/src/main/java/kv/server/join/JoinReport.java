package kv.server.join;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.api.report.JoinStatusReport;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Clock;

/// Reports to operators whether this member is `joining`, `stuck` in its join, or a `replica`. Any
/// thread.
final class JoinReport {

    /// How long after catching up a joining member is reported as stuck. Catching up may take any
    /// time, but the promotion then normally takes seconds.
    private static final long STUCK_NS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private final BooleanSupplier joins;
    private final BooleanSupplier replica;
    private volatile OptionalLong servesSinceNs = OptionalLong.empty();
    private volatile Optional<Obstacle> obstacle = Optional.empty();

    JoinReport(Clock clock, BooleanSupplier joins, BooleanSupplier replica) {
        this.clock = clock;
        this.joins = joins;
        this.replica = replica;
    }

    /// Called when the member has replayed the log, and serves clients.
    void serves() {
        servesSinceNs = OptionalLong.of(clock.nowNs());
    }

    void waits(Obstacle latest) {
        obstacle = Optional.of(latest);
    }

    private String state() {
        if (!joins.getAsBoolean()) {
            return replica.getAsBoolean() ? "replica" : "";
        }
        return servesSinceNs.stream().anyMatch(sinceNs -> clock.nowNs() - sinceNs > STUCK_NS)
                ? "stuck" : "joining";
    }

    /// The response to the call `/kvd/join`.
    ///
    /// @param otherCluster the cluster that `--join` names, if the data belongs to another
    JoinStatusReport status(Optional<Long> otherCluster) {
        Optional<Obstacle> shown = obstacle.filter(_ -> joins.getAsBoolean());
        return new JoinStatusReport(state(), shown.map(Obstacle::getMessage).orElse(""),
                shown.map(Obstacle::nextStep).orElse(""),
                otherCluster.map(Long::toHexString).orElse(null));
    }

    void export(MetricRegistry metrics) {
        for (String state : List.of("joining", "stuck", "replica")) {
            metrics.gauge("kvd_server_learner_state",
                    "Whether this member is joining, stuck in its join, or a replica.",
                    Map.of("state", state), () -> state().equals(state) ? 1 : 0);
        }
    }
}
