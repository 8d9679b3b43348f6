/// How a member without a log founds a new cluster or joins a running one.
///
/// Read [ClusterStart]; it uses [FoundingCheck] to check the flags.
///
/// Not here: how the log is created (consensus), and how ids are derived (cluster).
package kv.member.cluster.bootstrap;
