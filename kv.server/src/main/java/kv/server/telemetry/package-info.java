/// The metrics of the server as a whole, and distributed tracing.
///
/// With `--enable-distributed-tracing`, [Tracer] samples the calls that pass the member's gate, and
/// [CallSpans] gives them spans with etcd's names and attributes. [SpanExport] sends finished ones
/// in batches to an OpenTelemetry collector, in the format of [OtlpMessage].
///
/// Not here: the times of calls (`kv.member.call`).
package kv.server.telemetry;
