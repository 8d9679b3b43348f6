/// How a member with a new data directory finds the other initial members without
/// `--initial-cluster`.
///
/// Read [ClusterDiscovery]. [SrvMembers] reads them from DNS. [RegistryJoin] registers this member
/// in a list and waits until the cluster has its size; the list is in an etcd or kvd cluster
/// ([KeyRegistry]) or behind the older discovery protocol over HTTP ([WebRegistry]).
///
/// Not here: founding or joining the cluster that was found ([kv.member.cluster.bootstrap]).
package kv.server.discovery;
