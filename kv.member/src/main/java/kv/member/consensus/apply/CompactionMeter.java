package kv.member.consensus.apply;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Clock;
import kv.store.mvcc.WriteTxn;

/// Measures compactions, from the command until the last old version is deleted.
final class CompactionMeter {

    private static final double NS_PER_MS = 1e6;
    private static final double[] BUCKETS = {100, 200, 400, 800, 1600, 3200, 6400, 12_800, 25_600,
        51_200, 102_400, 204_800, 409_600, 819_200};

    private final Clock clock;
    private final MetricRegistry.Histogram total;
    private final MetricRegistry.Gauge last;

    CompactionMeter(MetricRegistry metrics, Clock clock) {
        this.clock = clock;
        total = metrics.histogram("etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
                "Bucketed histogram of db compaction total duration.", Map.of(), BUCKETS);
        last = metrics.gauge("etcd_debugging_mvcc_db_compaction_last",
                "The unix time of the last db compaction. Resets to 0 on start.", Map.of());
    }

    /// Starts to measure a compaction.
    void accepted(WriteTxn.Compaction compaction, long startNs) {
        compaction.finished().thenRun(() -> {
            total.observe((clock.nowNs() - startNs) / NS_PER_MS);
            last.set(TimeUnit.MILLISECONDS.toSeconds(clock.unixMs()));
        });
    }
}
