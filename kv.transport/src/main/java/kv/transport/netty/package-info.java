/// The part of the API that depends on Netty: the event loops that all listeners share, and the two
/// interfaces through which plugins use channels.
///
/// Read [EventLoops], then [NettyProtocol] (a protocol that takes over channels) and
/// [NettyTransport] (listens and dials; [TcpTransport] and [UnixTransport] are included, and
/// [Transports] finds the one for a URL).
///
/// [ReadGate] controls when a connection is read, [Readiness] when a streamed response may go on,
/// and [LingeringClose] closes a connection so that the client still receives the last response.
/// [Tally] and [UnsentBytes] count what a connection holds in the memory of all connections, and
/// [Stall] decides when it has held that for too long. A full listener closes connections with
/// an old [IdleMark]. [Trimming] keeps an idle connection from holding a large buffer.
///
/// Not here: listeners, and protocols.
package kv.transport.netty;
