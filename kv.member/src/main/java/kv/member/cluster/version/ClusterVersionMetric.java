package kv.member.cluster.version;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;

/// The metric `etcd_cluster_version`. It has a series for each version that the cluster has had
/// since the start; the current one has the value 1. Checks the version every second. Confined to
/// the thread that runs it.
public final class ClusterVersionMetric {

    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final MetricRegistry registry;
    private final Supplier<String> version;
    private String exportedVersion = "";
    private MetricRegistry.Gauge series;

    /// @param version returns the cluster version; empty if there is none yet
    public ClusterVersionMetric(MetricRegistry registry, Supplier<String> version) {
        this.registry = registry;
        this.version = version;
    }

    public Loop loop() {
        return PeriodicLoop.every(CHECK_INTERVAL_NS, unused -> check());
    }

    private void check() {
        String now = version.get();
        if (!now.isEmpty() && !now.equals(exportedVersion)) {
            exportVersion(now);
        }
    }

    private void exportVersion(String now) {
        if (series != null) {
            series.set(0);
        }
        series = registry.gauge("etcd_cluster_version",
                "Which version is running. 1 for 'cluster_version' label with current cluster "
                        + "version", Map.of("cluster_version",
                        now.substring(0, now.lastIndexOf('.'))));
        series.set(1);
        exportedVersion = now;
    }
}
