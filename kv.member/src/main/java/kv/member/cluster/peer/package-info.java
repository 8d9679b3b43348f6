/// Communication with the other members: the messages of the Raft core, and other requests between
/// members.
///
/// Read [Network] (the interface to the network), then [Peers] (manages the links and passes
/// messages to and from kvd-raft). [RaftMessageEncoder] and [RaftMessageDecoder] convert between
/// kv.raft and raftpb. [RemoteCluster] requests information from members, for example before this
/// one starts; [VersionMonitor] determines the cluster version on the leader.
///
/// Messages that violate the protocol are rejected and counted before they reach the core.
/// Connections follow the membership, which only applied entries change. Entries that are no longer
/// in memory are read from the log segments for followers that are behind. Requests about leases
/// and learner promotions go to the leader's peer port, and [LeaderChangeWaits] lets them follow
/// a change of the leader.
///
/// Not here: sockets and frames (kv.transport.peer), and the membership (cluster).
package kv.member.cluster.peer;
