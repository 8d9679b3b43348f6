/// Compares two servers under the same load and with the same settings.
///
/// [kv.bench.compare.CompareCommand] runs them in the order A-B-B-A, so that changes in the speed
/// of the machine affect both. [kv.bench.contest.Contest] controls this order,
/// [kv.bench.compare.Trial] runs all measurements on one server, and
/// [kv.bench.contest.ServerProcess] starts and observes it. [kv.bench.compare.ClusterCommand] and
/// [kv.bench.compare.ClusterTrial] do the same for clusters of three members.
/// [kv.bench.contest.Readings] collects the values, and [kv.bench.contest.RatioTable] prints them.
///
/// Only the ratios are meaningful, because the load generator uses the same CPU cores as the
/// server.
package kv.bench.compare;
