/// Prometheus metrics with the same names and text format as in etcd.
///
/// [PrometheusMetrics] combines the parts. [PrometheusRegistry] registers metrics, [Exposition]
/// writes each [Family] and its [Series] in the text format of the Go client, [MetricsHandler]
/// serves them under `/metrics`, and [MetricsListener] opens a separate port for them.
/// [ProcessExports] adds process metrics that the library lacks.
///
/// Not here: the definitions of the server's metrics.
package kv.plugin.metrics.prometheus;
