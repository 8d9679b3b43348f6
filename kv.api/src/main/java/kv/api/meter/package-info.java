/// The metrics of calls, which gRPC and the JSON gateway count together, as in etcd.
///
/// Start with [kv.api.meter.GrpcCallMetrics], which registers the series of a method.
///
/// Not here: the registry, which is in `kv.api.spi.metrics`, and the metrics of a member.
package kv.api.meter;
