/// Communication with the other members: the messages of the Raft core, and other requests between
/// members.
///
/// Read [Network][kv.member.peer.Network] (the interface to the network), then
/// [Peers][kv.member.peer.Peers] (manages the links and passes messages to and from kvd-raft).
/// [RaftMessageEncoder][kv.member.peer.RaftMessageEncoder] and
/// [RaftMessageDecoder][kv.member.peer.RaftMessageDecoder] convert between kv.raft and raftpb.
/// [RemoteCluster][kv.member.peer.RemoteCluster] requests information from members, for example
/// before this one starts; [VersionMonitor][kv.member.peer.VersionMonitor] determines the cluster
/// version on the leader.
///
/// Not here: sockets and frames (kv.transport.peer), and the membership (cluster).
package kv.member.peer;
