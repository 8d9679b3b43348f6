package kv.member.loop;

import java.util.LinkedHashMap;
import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;

/// A histogram of durations with the label `success`. The series of each label value is registered
/// at its first observation, as in etcd. Any thread.
public final class LatencyBySuccess {

    private static final double NS_PER_SECOND = 1e9;

    private final MetricRegistry metrics;
    private final String name;
    private final String help;
    private final Map<String, String> labels;
    private final double[] buckets;
    private volatile MetricRegistry.Histogram successes;
    private volatile MetricRegistry.Histogram failures;

    /// @param labels labels in addition to `success`
    public LatencyBySuccess(MetricRegistry metrics, String name, String help,
            Map<String, String> labels, double... buckets) {
        this.metrics = metrics;
        this.name = name;
        this.help = help;
        this.labels = labels;
        this.buckets = buckets;
    }

    /// Creates the histogram for the durations of range reads in the store, without waiting times.
    public static LatencyBySuccess forRangeReads(MetricRegistry metrics) {
        return new LatencyBySuccess(metrics, "etcd_server_range_duration_seconds",
                "The latency distributions of txn.Range", Map.of(),
                doublingBuckets(0.0001, 20));
    }

    /// Returns `count` bucket boundaries, each twice the previous one.
    public static double[] doublingBuckets(double first, int count) {
        double[] bounds = new double[count];
        for (int i = 0; i < count; i++) {
            bounds[i] = first * (1L << i);
        }
        return bounds;
    }

    /// Adds one duration.
    public void observe(boolean success, long tookNs) {
        (success ? successes() : failures()).observe(tookNs / NS_PER_SECOND);
    }

    private MetricRegistry.Histogram successes() {
        if (successes == null) {
            successes = histogram(true);
        }
        return successes;
    }

    private MetricRegistry.Histogram failures() {
        if (failures == null) {
            failures = histogram(false);
        }
        return failures;
    }

    private MetricRegistry.Histogram histogram(boolean success) {
        Map<String, String> all = new LinkedHashMap<>(labels);
        all.put("success", String.valueOf(success));
        return metrics.histogram(name, help, all, buckets);
    }
}
