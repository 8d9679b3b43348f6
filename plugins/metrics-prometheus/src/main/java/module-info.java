/// Implements the server's metrics with the Prometheus client library, and serves `/metrics` on the
/// client port and, if configured, on a separate port.
///
/// Read [PrometheusMetrics][kv.plugin.metrics.prometheus.PrometheusMetrics] first; the package
/// documentation introduces the other classes.
///
/// Only this module uses the library; all others use `kv.api.spi.metrics`. Not here: the server's
/// own metrics, which are defined next to the code that they measure.
module kv.plugin.metrics.prometheus {
    requires kv.api;
    requires kv.net;
    requires jdk.httpserver;
    // Provides open files and memory for the metrics process_* and os_*.
    requires jdk.management;
    requires simpleclient;
    requires simpleclient.hotspot;

    // The metrics registry that all modules use.
    provides kv.api.spi.metrics.MetricsProvider
            with kv.plugin.metrics.prometheus.PrometheusMetricsProvider;
}
