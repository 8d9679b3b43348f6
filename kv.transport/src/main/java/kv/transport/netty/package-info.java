/// The part of the API that depends on Netty: the event loops that all listeners share, and the two
/// interfaces through which plugins use channels.
///
/// Read [EventLoops], then [NettyProtocol] (a protocol that takes over channels) and
/// [NettyTransport] (a URL scheme; [TcpTransport] and [UnixTransport] are built in). [ReadGate]
/// controls when a connection is read, [Readiness] when a streamed response may continue, and
/// [LingeringClose] closes a connection so that the client still receives the last response.
/// [Tally] and [UnsentBytes] count what a connection holds in the memory of all connections, and
/// [Stall] decides when it has held that for too long.
///
/// Not here: listeners, and protocols.
package kv.transport.netty;
