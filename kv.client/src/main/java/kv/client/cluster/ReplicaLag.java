package kv.client.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.report.JoinStatusReport;
import kv.client.metrics.Scrape;

/// How far a replica is behind, by its own measurement. Immutable.
///
/// @param seconds an upper bound for the age of every write that the replica lacks; infinite if the
///     replica does not know
public record ReplicaLag(double seconds) {

    /// The threshold of the alert `KvdReplicaBehind`.
    private static final double MAX_SECONDS = 30;
    private static final String METRIC = "kvd_replica_lag_seconds";

    /// Empty if the member is no replica, or its release measures no lag.
    static Optional<ReplicaLag> of(JoinStatusReport join) {
        return Optional.ofNullable(join.lagSeconds())
                .map(lag -> new ReplicaLag(lag < 0 ? Double.POSITIVE_INFINITY : lag));
    }

    /// Reads the lag from metrics, which need no login and therefore no quorum.
    static Optional<ReplicaLag> of(Scrape metrics) {
        double lag = metrics.isInfinite(METRIC) ? Double.POSITIVE_INFINITY
                : metrics.value(METRIC).orElse(0);
        return lag > 0 ? Optional.of(new ReplicaLag(lag)) : Optional.empty();
    }

    /// A sentence for each replica, each after a space.
    static String sentences(ClusterView view) {
        var text = new StringBuilder();
        for (MemberView member : view.members()) {
            member.learning().flatMap(LearnerState::replicaLag)
                    .ifPresent(lag -> text.append(' ').append(lag.sentence(member.shownName())));
        }
        return text.toString();
    }

    /// A concern for each replica that may be too far behind.
    static List<Verdict> concerns(ClusterView view) {
        List<Verdict> concerns = new ArrayList<>();
        for (MemberView member : view.members()) {
            Optional<ReplicaLag> lag = member.learning().flatMap(LearnerState::replicaLag);
            if (lag.isPresent() && lag.get().seconds > MAX_SECONDS) {
                concerns.add(new Verdict(Verdict.Level.CONCERN,
                        lag.get().sentence(member.shownName()),
                        "A failover to this replica would lose the writes that it lacks. Check its"
                                + " log, its disk and its link to the leader.", List.of(),
                        Topic.REPLICA_LAG));
            }
        }
        return concerns;
    }

    String sentence(String member) {
        if (Double.isInfinite(seconds)) {
            return "The replica (" + member + ") is behind by an unknown time: no leader has"
                    + " confirmed its data since its start.";
        }
        return "The replica (" + member + ") is up to " + (long) Math.ceil(seconds) + " s behind.";
    }
}
