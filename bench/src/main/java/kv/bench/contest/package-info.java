/// Runs kvd and another server alternately, and prints the ratios of their measurements.
///
/// [Contest] decides whose turn it is. [ServerProcess] and [ServerCluster] are the servers of a
/// turn. [Measure] lists the rows of the [RatioTable].
package kv.bench.contest;
