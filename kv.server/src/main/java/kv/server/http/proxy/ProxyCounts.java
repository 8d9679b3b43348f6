package kv.server.http.proxy;

import java.util.Map;
import java.util.Set;
import kv.api.spi.metrics.MetricRegistry;

/// Counts requests with etcd's metrics. Any thread.
final class ProxyCounts {

    /// The HTTP methods that are counted by name. Any other method is counted as unknown, because
    /// clients can send any text, and each name would create another series.
    private static final Set<String> METHODS =
            Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS", "PATCH");
    private static final double[] BUCKETS = {0.0005, 0.001, 0.002, 0.004, 0.008, 0.016, 0.032,
        0.064, 0.128, 0.256, 0.512, 1.024, 2.048};

    private final MetricRegistry registry;

    ProxyCounts(MetricRegistry registry) {
        this.registry = registry;
    }

    void received(String method) {
        registry.counter("etcd_proxy_requests_total", "Counter requests incoming by method.",
                Map.of("method", known(method))).increment();
    }

    void handled(String method, int status, double seconds) {
        registry.counter("etcd_proxy_handled_total",
                "Counter of requests fully handled (by authoritative servers)",
                Map.of("method", known(method), "code", "" + status)).increment();
        registry.histogram("etcd_proxy_handling_duration_seconds",
                "Bucketed histogram of handling time of successful events (non-watches), by"
                        + " method (GET/PUT etc.).",
                Map.of("method", known(method)), BUCKETS).observe(seconds);
    }

    void dropped(String method, String error) {
        registry.counter("etcd_proxy_dropped_total", "Counter of requests dropped on the proxy.",
                Map.of("method", known(method), "proxying_error", error)).increment();
    }

    private static String known(String method) {
        return METHODS.contains(method) ? method : "other";
    }
}
