/// The connections between this member and each of the others, as in etcd's rafthttp. A member
/// writes its messages to the streams that its peers have requested.
///
/// ```
///   this member                                          another
///   StreamReader (2)  ── GET /raft/stream/… ──►   StreamHandler ─► its StreamWriter
///     ▲ ◄────────────── frames ──────────────────────────────────┘
///   StreamWriter (2)  ◄─ StreamHandler ◄── GET ──  its StreamReader
///   PostLane          ── POST /raft ──►           PostHandler
///   Prober            ── GET /raft/probing ──►
///   NewConnectionCheck ─ a report, if new connections fail ──►   ConnectionFaultHandler
/// ```
///
/// Read [NettyPeerLinks][kv.transport.peer.link.NettyPeerLinks] (all peers), then
/// [RemotePeer][kv.transport.peer.link.RemotePeer] (one peer; selects the stream of a message),
/// then the classes in the drawing. Snapshots are sent by `SnapshotPost` and received by
/// `SnapshotReception`.
///
/// Every queue is bounded by count and bytes. Messages that do not fit are dropped and reported;
/// raft sends again what is needed.
package kv.transport.peer.link;
