/// Measures what one client's flood of large requests does to another client.
///
/// [FloodCommand] runs a [FloodTrial] on each server. [FloodClient] is the client that floods, and
/// [KeepAliveLeases] renews the leases of the measured client.
package kv.bench.flood;
