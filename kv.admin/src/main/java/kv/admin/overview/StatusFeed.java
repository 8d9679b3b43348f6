package kv.admin.overview;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import kv.admin.cluster.Readings;
import kv.admin.frame.Visit;
import kv.client.cluster.ClusterView;

/// Caches the status document for a second, so that many open pages cause little load. Guarded by
/// its lock; callers may block on the cluster.
final class StatusFeed implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(StatusFeed.class.getName());
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(900);

    private final AtomicLong ownReads = new AtomicLong();
    private final Supplier<String> metrics;
    private final LastHour history;
    private Optional<Status> document = Optional.empty();
    private long madeNs;
    private Map<String, String> madeFor = Map.of();

    StatusFeed(Supplier<String> metrics) {
        this.metrics = metrics;
        this.history = new LastHour(() -> measurements().scrape(), ownReads::get);
    }

    /// Starts to record the figures of the last hour.
    void record() {
        history.start();
    }

    /// The figures of the last hour, for a visitor to whom the cluster shows its status.
    LastHour.Charts charts(Visit visit) {
        document(visit);
        return history.charts();
    }

    /// Returns the document. It is less than a second old, and was read with the visitor's rights.
    synchronized Status document(Visit visit) {
        long nowNs = System.nanoTime();
        if (document.isEmpty() || nowNs - madeNs > FRESH_NS
                || !madeFor.equals(visit.credentials())) {
            ownReads.incrementAndGet();
            ClusterView view = Readings.anyView(visit);
            madeFor = visit.credentials();
            madeNs = System.nanoTime();
            document = Optional.of(new StatusDocument(view, measurements(), history.rates(),
                    ownReads.get(), TimeUnit.NANOSECONDS.toMillis(madeNs)).document());
        }
        return document.orElseThrow();
    }

    private Measurements measurements() {
        try {
            return Measurements.of(metrics.get());
        } catch (RuntimeException e) {
            // The metrics may be unreachable, for example if another process serves them. The
            // document then contains the other values.
            LOG.log(System.Logger.Level.DEBUG, "no metrics for the console", e);
            return Measurements.of("");
        }
    }

    @Override
    public void close() {
        history.close();
    }
}
