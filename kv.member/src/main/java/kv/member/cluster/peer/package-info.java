/// Communication with the other members: the messages of the Raft core, and other requests between
/// members.
///
/// Read [Network] (the interface to the network), then [Peers] (manages the links and passes
/// messages to and from kvd-raft). [RaftMessageEncoder] and [RaftMessageDecoder] convert between
/// kv.raft and raftpb. [RemoteCluster] requests information from members, for example before this
/// one starts; [VersionMonitor] determines the cluster version on the leader.
///
/// Not here: sockets and frames (kv.transport.peer), and the membership (cluster).
package kv.member.cluster.peer;
