package kv.client.cluster;

import java.util.List;
import java.util.OptionalLong;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.client.cluster.Verdict.Level;

/// Finds the running learners that only an operator will promote: those that are no replicas, and
/// do not join by themselves. Stateless.
public final class Promotions {

    /// The part of the leader's log that a learner must have before it can be promoted.
    private static final double READY = 0.9;

    private Promotions() {
    }

    /// Describes each such learner. It is a concern if its vote would let the cluster survive
    /// another failure, as after a replacement. Otherwise the cluster is healthy without it.
    public static List<Verdict> awaited(ClusterView view) {
        return view.members().stream().filter(member -> view.role(member).equals("learner"))
                .map(learner -> describe(view, learner)).toList();
    }

    private static Verdict describe(ClusterView view, MemberView learner) {
        boolean needed = view.voters() % 2 == 0;
        long survived = view.voters() - view.quorum();
        String effect = !needed ? "" : " Until then, the " + view.voters() + " voting members"
                + (survived == 0 ? " survive no failure."
                        : " survive only " + survived + " failure" + (survived == 1 ? "." : "s."));
        return new Verdict(needed ? Level.CONCERN : Level.HEALTHY,
                "The learner " + learner.shownName() + " waits for its promotion." + effect,
                isReady(view, learner) ? "It has caught up. If it is meant to vote, promote it:"
                        : "If it is meant to vote, promote it when it has caught up:",
                List.of("member promote " + learner.hexId()), Topic.MEMBERSHIP);
    }

    private static boolean isReady(ClusterView view, MemberView learner) {
        OptionalLong lag = view.lag(learner);
        long index = learner.status().map(StatusResponse::getRaftIndex).orElse(0L);
        return lag.isPresent() && index >= READY * (index + lag.getAsLong());
    }
}
