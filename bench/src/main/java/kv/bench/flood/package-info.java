/// Measures what one client's flood of large requests does to another client.
///
/// [FloodCommand] runs a [FloodTrial] on each server. [Flood] is the client that floods, and
/// [KeptLeases] are the leases of the other one.
package kv.bench.flood;
