package kv.server.join;

import java.net.URI;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.member.log.Log;
import kv.member.loop.Clock;

/// Logs what a member without a vote waits for, until it is ready. Its client port is closed until
/// then, so nothing else can tell. Any thread.
///
/// @param peerUrls the URLs that this member advertises
/// @param reachedBy whether the member with an id has reached this one
record LearnerWaitLog(List<URI> peerUrls, LongPredicate reachedBy) {

    private static final Log LOG = Log.of(LearnerWaitLog.class);
    private static final long INTERVAL_MS = 10_000;

    /// Logs once per interval, for as long as the member waits.
    void watch(Clock clock, BooleanSupplier waits, Supplier<StatusResponse> status) {
        clock.after(INTERVAL_MS, () -> {
            if (waits.getAsBoolean()) {
                watch(clock, waits, status);
                JoinObstacle obstacle = obstacle(status.get());
                LOG.warn("this member is not ready yet", "reason", obstacle.getMessage(),
                        "next-step", "if this lasts, " + obstacle.nextStep());
            }
        });
    }

    JoinObstacle obstacle(StatusResponse own) {
        if (own.getLeader() == 0) {
            // Without a snapshot, a restarted learner knows no member that it could ask.
            return new JoinObstacle("there is no leader, or the leader has not reached this member"
                    + " at " + peerUrls, "check that more than half of the voters run; "
                    + LearnerPromotion.PEER_URL_ADVICE);
        }
        if (!reachedBy.test(own.getLeader())) {
            return new JoinObstacle("the leader has not reached this member at " + peerUrls
                    + ", and so cannot send it a snapshot", LearnerPromotion.PEER_URL_ADVICE);
        }
        return new JoinObstacle("catching up: entry " + own.getRaftAppliedIndex() + " is applied",
                "look for failed snapshots in the leader's log");
    }
}
