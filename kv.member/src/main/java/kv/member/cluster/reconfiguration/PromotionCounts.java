package kv.member.cluster.reconfiguration;

import java.util.Map;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.spi.metrics.MetricRegistry;

/// Counts promotions of learners under etcd's metric names. Only counts those that this member
/// decides as the leader. Any thread.
public final class PromotionCounts {

    private final MetricRegistry metrics;
    private final MetricRegistry.Counter successes;

    public PromotionCounts(MetricRegistry metrics) {
        this.metrics = metrics;
        successes = metrics.counter("etcd_server_learner_promote_successes",
                "The total number of successful learner promotions while this member is leader.",
                Map.of());
    }

    /// Counts the result of a promotion. Not called for requests that were forwarded to the leader.
    void ended(Throwable failure) {
        if (failure == null) {
            successes.increment();
        } else if (!(failure instanceof KvException refusal
                && refusal.code().filter(ErrorCode.NOT_LEADER::equals).isPresent())) {
            metrics.counter("etcd_server_learner_promote_failures", "The total number of failed"
                            + " learner promotions (likely learner not ready) while this member is"
                            + " leader.",
                    Map.of("Reason", String.valueOf(failure.getMessage()))).increment();
        }
    }
}
