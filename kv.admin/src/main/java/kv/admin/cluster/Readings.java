package kv.admin.cluster;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.ClientCall;
import kv.client.advice.MemberFindings;
import kv.client.cluster.ClusterReader;
import kv.client.cluster.ClusterView;
import kv.client.events.LostMembers;
import kv.client.local.MemberCalls;
import kv.client.members.MemberMetrics;
import kv.client.metrics.Scrape;

/// Reads the state and the metrics of all members for several pages. Metrics are read at most once
/// a second, however many pages are open. Thread-safe; callers may block on the cluster.
public final class Readings {

    /// Short, because members that are down must not delay a page.
    private static final Duration TIME_LIMIT = Duration.ofSeconds(3);
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);
    /// The time after which the earlier of the two compared readings is replaced.
    private static final long SPAN_NS = TimeUnit.MINUTES.toNanos(1);

    private Map<Long, Scrape> before = Map.of();
    private long beforeNs;
    private Map<Long, Scrape> latest = Map.of();
    private long latestNs;

    /// The state of the cluster.
    ///
    /// @param view the state of all members
    /// @param metrics the metrics of each member that returned them, by its id
    /// @param earlier the metrics some time ago; empty at first
    public record Reading(
            ClusterView view, Map<Long, Scrape> metrics, Map<Long, Scrape> earlier) {

        private static final Scrape NONE = Scrape.of("");

        /// The metrics of a member; empty if it returned none.
        public Scrape now(long member) {
            return metrics.getOrDefault(member, NONE);
        }

        /// The metrics of a member some time ago; empty if they are unknown.
        public Scrape before(long member) {
            return earlier.getOrDefault(member, NONE);
        }
    }

    /// Reads the state of the cluster with the rights of the visitor, even if it does not respond.
    /// Logs the visitor in again if another member has lost the token in a restart.
    public static ClusterView anyView(Visit visit) {
        var reader = new ClusterReader(
                visit.session(), () -> visit.signed(ClientCall.within(TIME_LIMIT)));
        Map<String, String> used = visit.credentials().metadata();
        ClusterView view = reader.read();
        if (view.membersWithoutLogin().isEmpty() || view.leaderId() == 0) {
            return view;
        }
        visit.credentials().renew();
        return used.equals(visit.credentials().metadata()) ? view : reader.read();
    }

    /// Reads the state of the cluster with the rights of the visitor.
    ///
    /// @throws KvException if it does not respond
    public static ClusterView view(Visit visit) {
        ClusterView view = anyView(visit);
        if (view.silence().isPresent()) {
            throw new KvException(StatusCode.UNAVAILABLE, view.silence().get());
        }
        return view;
    }

    /// Reads what the members of a view report about themselves.
    public static MemberFindings findings(Visit visit, ClusterView view) {
        return MemberFindings.read(
                new MemberCalls(visit.session(), List.of(), visit::call, false, TIME_LIMIT,
                        MemberCalls.STRAGGLER_TIMEOUT), view);
    }

    /// Reads since when the silent members of a view are down.
    public static LostMembers lost(Visit visit, ClusterView view) {
        return LostMembers.read(
                new MemberCalls(visit.session(), List.of(), visit::call, false, TIME_LIMIT,
                        MemberCalls.STRAGGLER_TIMEOUT),
                view, InstantSource.system());
    }

    /// Reads the state of the cluster and the metrics of all members.
    public Reading read(Visit visit) {
        return withMetrics(view(visit), visit);
    }

    private synchronized Reading withMetrics(ClusterView view, Visit visit) {
        long nowNs = System.nanoTime();
        if (latest.isEmpty() || nowNs - latestNs > FRESH_NS) {
            if (before.isEmpty() || nowNs - beforeNs > SPAN_NS) {
                before = latest;
                beforeNs = nowNs;
            }
            latest = new MemberMetrics(visit.session()).read(view);
            latestNs = nowNs;
        }
        return new Reading(view, latest, before);
    }
}
