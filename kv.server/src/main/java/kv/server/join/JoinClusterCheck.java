package kv.server.join;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import kv.member.RunningMember;
import kv.member.config.RefusedStart;
import kv.member.log.Log;

/// Checks in the background whether `--join` names another cluster than the one that the local data
/// belongs to. A mismatch is only reported: a start must not depend on these endpoints, and a
/// member must not stop because another cluster has taken over an address, as after a restore. Any
/// thread.
final class JoinClusterCheck implements AutoCloseable {

    private static final Log LOG = Log.of(JoinClusterCheck.class);
    private static final long READY_TIMEOUT_SECONDS = 10;
    private static final long MIN_PAUSE_SECONDS = 2;
    private static final long MAX_PAUSE_SECONDS = 60;

    /// The endpoints that are not known to belong to the member's cluster.
    private final Map<String, MemberApi> unresolvedEndpoints;
    /// The cluster id of each endpoint that belongs to another cluster, by URL.
    private final Map<String, Long> otherClusterIds = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /// @param endpoints a client for each URL of `--join`
    JoinClusterCheck(Map<String, MemberApi> endpoints) {
        unresolvedEndpoints = new ConcurrentHashMap<>(endpoints);
    }

    /// Starts the check when the member is ready, or after a timeout, because a member with the
    /// data of a former cluster may never become ready.
    void start(RunningMember member) {
        Thread thread = Thread.ofPlatform().name("kvd-join-check").daemon()
                .unstarted(() -> run(member));
        member.ready().copy().orTimeout(READY_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .whenComplete((nothing, failure) -> thread.start());
    }

    private void run(RunningMember member) {
        // Skip the URLs of known members, so that an ordinary restart makes no call.
        Predicate<String> listed = url -> member.ready().isDone()
                && member.members().stream().anyMatch(row -> row.clientUrls().contains(url));
        try {
            long pauseS = MIN_PAUSE_SECONDS;
            while (closed.getCount() > 0 && !runRound(member.clusterId(), listed)
                    && !closed.await(pauseS, TimeUnit.SECONDS)) {
                pauseS = Math.min(2 * pauseS, MAX_PAUSE_SECONDS);
            }
        } catch (InterruptedException | RuntimeException failure) {
            if (closed.getCount() > 0) {
                LOG.failure("cannot compare the cluster of --join with this member's", failure);
            }
        }
    }

    /// Asks each endpoint that may belong to another cluster.
    ///
    /// @param listed whether an endpoint is a client URL in the local member list
    /// @return whether no endpoint remains to be checked
    boolean runRound(long clusterId, Predicate<String> listed) {
        unresolvedEndpoints.forEach((url, cluster) -> {
            if (listed.test(url) || tryResolve(url, cluster, clusterId)) {
                otherClusterIds.remove(url);
                unresolvedEndpoints.remove(url);
                cluster.close();
            }
        });
        return unresolvedEndpoints.isEmpty();
    }

    private boolean tryResolve(String url, MemberApi cluster, long clusterId) {
        try {
            long found = cluster.clusterId();
            if (found != clusterId) {
                otherClusterIds.put(url, found);
                LOG.warn("--join names another cluster than that of the data; this member stays in"
                        + " its own", "endpoint", url, "join-cluster-id", Long.toHexString(found),
                        "local-cluster-id", Long.toHexString(clusterId), "next-step",
                        "correct --join; or, to join that cluster, stop this member and move its"
                                + " data directory away");
            }
            return found == clusterId;
        } catch (JoinObstacle e) {
            return false;
        } catch (RefusedStart refusal) { // not repeated, because wrong passwords lock a user out
            LOG.warn("cannot tell whether --join names the cluster of the data", "endpoint", url,
                    "reason", refusal.reason(), "next-step", "none while this member has its data;"
                            + " to join again, it needs valid credentials for --join");
            return true;
        }
    }

    /// The id of another cluster that `--join` names.
    Optional<Long> otherClusterId() {
        return otherClusterIds.values().stream().findFirst();
    }

    @Override
    public void close() {
        closed.countDown();
        unresolvedEndpoints.values().forEach(MemberApi::close);
    }
}
