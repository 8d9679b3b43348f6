/// Measures what one client's flood of large requests does to another client.
///
/// [FloodCommand] runs a [FloodTrial] on each server. [Flood] is the client that floods, and
/// [KeptLeases] renews the leases of the measured client.
package kv.bench.flood;
