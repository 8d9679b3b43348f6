/// Communication between members: etcd's rafthttp protocol on the HTTP/1.1 layer of
/// `kv.transport.http`. The other member may be one of etcd.
///
/// The server uses [PeerLinks][kv.transport.peer.PeerLinks] to send and implements
/// [PeerEvents][kv.transport.peer.PeerEvents] to receive.
/// [PeerIdentity][kv.transport.peer.PeerIdentity] has the headers that identify a member.
///
/// | Package | Content |
/// |---|---|
/// | `kv.transport.peer.link` | the connections to each member |
/// | `kv.transport.peer.codec` | the framing of messages |
/// | `kv.transport.peer.client` | requests with one response |
///
/// [ProbingHandler][kv.transport.peer.ProbingHandler] and
/// [JsonDocument][kv.transport.peer.JsonDocument] are further handlers of the peer port. Unknown
/// paths get status 404.
///
/// Each member requests two streams from every other: one for appends, one for all other messages,
/// so that heartbeats do not wait behind appends. Messages to a member that has not requested a
/// stream are posted.
///
/// A member declares in each request for a stream whether it takes proposals with a term, which
/// etcd does not. A queue ends with its stream, so such a proposal never reaches another program.
///
/// Queues are bounded by count and bytes. Messages that do not fit are dropped and reported to the
/// raft core, which repeats what matters, so a slow or dead member does not affect the others. A
/// member stops reading from a peer while too many of its messages are waiting.
///
/// Not here: the meaning of raft messages, and the content of snapshots.
package kv.transport.peer;
