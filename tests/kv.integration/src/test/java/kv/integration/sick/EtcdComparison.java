package kv.integration.sick;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Decides whether kvd has done worse than etcd in a fault scenario. Elections, leases, watches and
/// exits need no comparison, because the [CostLimit] allows none that could be avoided. Stateless.
final class EtcdComparison {

    /// Write pauses that differ by at most this time count as equal, because several clusters share
    /// the processors.
    static final Duration USUAL_ALLOWANCE = Duration.ofMillis(500);

    /// The scenarios in which kvd's pause may exceed etcd's by more than the usual allowance, by
    /// name. The manual has the reasons.
    static final Map<String, Duration> LARGER_ALLOWANCES = Map.of(
            "Syncs of 1.3 s at all, and the leader is killed", Duration.ofSeconds(5),
            "One way: the leader hears nobody", Duration.ofMillis(2_500),
            "Running a tenth of the time at the leader", Duration.ofMillis(1_500),
            "A disk that hangs for 20 s at all", Duration.ofSeconds(1),
            "All disks pause for 10 s", Duration.ofSeconds(1));

    private EtcdComparison() {
    }

    /// The names of the figures in which kvd is worse than etcd. Where etcd fails writes, kvd may
    /// additionally fail as many writes as the clients start during the allowance.
    static List<String> worseAspects(FaultScenario condition, FaultCost.Writes kvd,
            FaultCost.Writes etcd) {
        Duration allowance = LARGER_ALLOWANCES.getOrDefault(condition.name(), USUAL_ALLOWANCE);
        long moreFailures = etcd.failedCount() == 0 ? 0
                : condition.placement().measuredClientCount() * TrialClient.writeCountIn(allowance);
        List<String> worse = new ArrayList<>();
        if (kvd.failedCount() > etcd.failedCount() + moreFailures) {
            worse.add("failed writes");
        }
        if (kvd.longestPause().compareTo(etcd.longestPause().plus(allowance)) > 0) {
            worse.add("pause");
        }
        return worse;
    }
}
