package kv.admin.overview;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import kv.admin.cluster.Readings;
import kv.admin.frame.Visit;
import kv.client.advice.MemberFindings;
import kv.client.cluster.ClusterView;
import kv.client.events.LostMembers;
import kv.client.members.MemberMetrics;
import kv.client.metrics.Scrape;

/// Caches the status document for a second, so that many open pages cause little load. Guarded by
/// its lock; callers may block on the cluster.
final class StatusFeed implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(StatusFeed.class.getName());
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(900);
    /// Long, because the charts matter most for a member that is overloaded.
    private static final Duration SAMPLE_LIMIT = Duration.ofSeconds(LastHour.EVERY_S - 2);

    private final AtomicLong ownReads = new AtomicLong();
    private final Supplier<String> metrics;
    private final MemberMetrics others;
    private final ClusterHour history = new ClusterHour(InstantSource.system());
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("kvd-console-history").factory());
    /// The id of the member that `metrics` has returned last.
    private volatile long ownId;
    private Optional<Status> document = Optional.empty();
    private long madeNs;
    private Map<String, String> madeFor = Map.of();

    StatusFeed(Supplier<String> metrics, MemberMetrics others) {
        this.metrics = metrics;
        this.others = others;
    }

    /// Starts to record the figures of the last hour.
    void record() {
        timer.scheduleAtFixedRate(this::sample, 0, LastHour.EVERY_S, TimeUnit.SECONDS);
    }

    private void sample() {
        Scrape own = measurements().scrape();
        long id = ownId;
        Map<Long, Scrape> all = new HashMap<>(
                new MemberMetrics(others.session(), SAMPLE_LIMIT)
                        .read(history.membersToScrape(id)));
        all.put(id, own);
        history.add(all, id, ownReads.get());
    }

    /// The figures of the last hour, for a visitor to whom the cluster shows its status.
    ClusterHour.Hour charts(Visit visit) {
        document(visit);
        return history.charts();
    }

    /// Returns the document. It is less than a second old, and was read with the visitor's rights.
    synchronized Status document(Visit visit) {
        long nowNs = System.nanoTime();
        if (document.isEmpty() || nowNs - madeNs > FRESH_NS
                || !madeFor.equals(visit.credentials().metadata())) {
            ownReads.incrementAndGet();
            ClusterView view = Readings.anyView(visit);
            madeFor = visit.credentials().metadata();
            history.onVisit(view.members());
            Measurements own = measurements();
            Map<Long, Scrape> rest = others.read(view.members().stream().filter(
                    member -> member.id() != ownId && member.status().isPresent()).toList());
            MemberFindings found = Readings.findings(visit, view);
            LostMembers lost = Readings.lost(visit, view);
            madeNs = System.nanoTime();
            document = Optional.of(new StatusDocument(view, own, rest, history.localRequestRates(),
                    ownReads.get(), TimeUnit.NANOSECONDS.toMillis(madeNs)).document(found, lost));
        }
        return document.orElseThrow();
    }

    private Measurements measurements() {
        try {
            Measurements measured = Measurements.of(metrics.get());
            measured.memberId().ifPresent(id -> ownId = id);
            return measured;
        } catch (RuntimeException e) {
            // The metrics may be unreachable, for example if another process serves them. The
            // document then contains the other values.
            LOG.log(System.Logger.Level.DEBUG, "no metrics for the console", e);
            return Measurements.of("");
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
