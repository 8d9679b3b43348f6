/// The HTTP/1.1 client for requests to other members.
///
/// [PeerClient][kv.transport.peer.client.PeerClient] sends requests. It keeps a `ConnectionPool` of
/// [connections][kv.transport.peer.client.PeerConnection] for each URL.
/// [Dialer][kv.transport.peer.client.Dialer] opens all connections to peers, including those of the
/// message streams.
///
/// Requests and posted messages reuse connections, each for one request at a time. One is closed
/// when it is no longer used, or its certificates have changed or expired. If a connection fails,
/// its request is repeated once, unless it is a promotion or a Raft message.
///
/// Not here: the meaning of the requests.
package kv.transport.peer.client;
