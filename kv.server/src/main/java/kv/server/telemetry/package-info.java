/// The metrics of the server as a whole, and distributed tracing.
///
/// With `--enable-distributed-tracing`, [Tracer] samples the calls that pass the member's gate, and
/// [CallSpans] gives them spans with etcd's names and attributes. [SpanExport] sends finished ones
/// in batches to an OpenTelemetry collector, in the format of [OtlpMessage].
///
/// While the collector is unavailable, a batch of spans is repeated for about a minute. Up to 2,048
/// further spans wait, and at a stop they get three seconds.
///
/// Not here: the times of calls (`kv.member.call`).
package kv.server.telemetry;
