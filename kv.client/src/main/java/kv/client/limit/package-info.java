/// Finds a client that floods the cluster, and limits it at all members.
///
/// [ClientFlood] judges the numbers of `kv.client.traffic` and suggests a [ClientLimit].
/// [ClusterLimits] lists, sets and lifts limits. Each member stores and applies its own, so no call
/// here needs a quorum.
package kv.client.limit;
