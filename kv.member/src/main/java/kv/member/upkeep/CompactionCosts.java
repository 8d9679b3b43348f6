package kv.member.upkeep;

import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Clock;
import kv.member.loop.LatencyBySuccess;
import kv.store.engine.CompactionTimes;

/// Counts the keys that compactions delete, and measures for how long each step of a compaction
/// delays writes. Called on `kvd-apply` and `kvd-engine`, each for its own steps.
public final class CompactionCosts implements CompactionTimes {

    private static final double NS_PER_MS = 1e6;

    private final Clock clock;
    private final long pauseNs;
    private final MetricRegistry.Histogram indexPauses;
    private final MetricRegistry.Histogram enginePauses;
    private final MetricRegistry.Counter keys;

    /// @param pauseNs time between two steps on `kvd-engine`
    public CompactionCosts(MetricRegistry metrics, Clock clock, long pauseNs) {
        this.pauseNs = pauseNs;
        this.clock = clock;
        indexPauses = metrics.histogram(
                "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds",
                "Bucketed histogram of index compaction pause duration.", Map.of(),
                LatencyBySuccess.doublingBuckets(0.5, 14));
        enginePauses = metrics.histogram(
                "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
                "Bucketed histogram of db compaction pause duration.", Map.of(),
                LatencyBySuccess.doublingBuckets(1, 13));
        keys = metrics.counter("etcd_debugging_mvcc_db_compaction_keys_total",
                "Total number of db keys compacted.", Map.of());
    }

    @Override
    public long nowNs() {
        return clock.nowNs();
    }

    @Override
    public long pauseNs() {
        return pauseNs;
    }

    @Override
    public void pruned(long startNs) {
        indexPauses.observe((clock.nowNs() - startNs) / NS_PER_MS);
    }

    @Override
    public void deleted(int count, long startNs) {
        enginePauses.observe((clock.nowNs() - startNs) / NS_PER_MS);
        keys.add(count);
    }
}
