/// Clusters of members from the image, and of etcd, under load. Start with [ThreeMembersIT], then
/// [FaultsIT] with [Fault] (the faults), [FaultyCluster] (the members) and [ConcurrentClients] (the
/// clients), then [PeerPortIT], [MixedClusterIT] and [TakeoverIT].
///
/// Tests with a single member are in `kv.integration`, simulated clusters in `tests/kv.simulation`.
///
/// `FaultsIT` has six clients that write and read, and three that watch. It applies these faults
/// one after the other:
///
/// - `kill -9` of a member, of the leader, of all members
/// - SIGSTOP
/// - a member or the leader is disconnected, in one direction or both; two members cannot reach
///   each other
/// - connections that break repeatedly; a slow network
/// - syncs that take up to 0.6 seconds (`strace`)
/// - a full disk (a separate tmpfs), on which the member exits with code 65
///
/// `PeerPortIT` sends other clusters, old versions, unknown members, truncated and random bodies,
/// random bytes, and requests that never end. [MutatedRequestsIT] sends the requests of
/// [RequestMutator] to kvd beside etcd.
package kv.integration.cluster;
