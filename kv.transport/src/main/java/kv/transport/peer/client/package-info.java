/// The HTTP/1.1 client for requests to other members.
///
/// [PeerClient][kv.transport.peer.client.PeerClient] sends requests. It keeps a `ConnectionPool` of
/// [connections][kv.transport.peer.client.PeerConnection] for each URL.
/// [Dialer][kv.transport.peer.client.Dialer] opens all connections to peers, including those of the
/// message streams.
///
/// Not here: the meaning of the requests.
package kv.transport.peer.client;
