/// Finds a client that floods the cluster, and limits it at all members.
///
/// [Flood] judges the numbers of `kv.client.traffic` and suggests a [Limit]. [Limits] lists, sets
/// and lifts limits. Each member stores and applies its own, so no call here needs a quorum.
package kv.client.limit;
