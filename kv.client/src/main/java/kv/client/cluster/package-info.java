/// The state of a cluster as seen by a client. It works with every etcd-compatible server.
///
/// [ClusterReader] queries all members in parallel and returns a [ClusterView] with a [MemberView]
/// for each. [Verdict] says in one sentence whether the cluster is healthy, and what to do if not.
/// [QuorumDiagnosis] does so where nobody can log in.
package kv.client.cluster;
