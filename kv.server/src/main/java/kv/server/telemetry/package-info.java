/// Measures the requests of clients, by wrapping the services that the protocols call.
///
/// - Latencies for `/metrics`: read [TimedServices]. [RequestTimes] contains the histograms for
///   requests, [WatchTimes] those for watch streams.
/// - Distributed tracing (`--enable-distributed-tracing`): read [TracedServices], which begins a
///   [Span] with etcd's names and attributes for each request that [Tracer] samples. [SpanExport]
///   sends finished ones in batches to an OpenTelemetry collector, in the format of [OtlpMessage].
///
/// [ServerMetrics] are the metrics of the server as a whole.
///
/// Not here: what happens inside a request. `kv.member.apply` measures how long commands take.
package kv.server.telemetry;
