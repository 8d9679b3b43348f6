/// Runs kvd and another server alternately, and prints the ratios of their measurements.
///
/// [Contest] decides whose turn it is. [ServerProcess] and [ServerCluster] are the servers of a
/// turn. [Measure] lists the rows of the [RatioTable] and the [RatioChart]; [ContestResults] keeps
/// their values, also in a file. The rows of `bench calls` are [CallCost]s, in a [CallTable].
package kv.bench.contest;
