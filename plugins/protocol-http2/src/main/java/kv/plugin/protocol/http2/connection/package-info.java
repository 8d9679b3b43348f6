/// HTTP/2 connections (RFC 9113), independent of what is served on them.
///
/// Read [Connection] first. A request takes this path:
///
/// 1. [FrameReader] splits the received bytes into frames, and [FrameDecoder] decodes them.
///    [kv.plugin.protocol.http2.header.HeaderBlock] decodes header fields with Netty's HPACK
///    decoder.
/// 2. [Inbound] applies the rules of the protocol to each frame and keeps the table of streams.
///    [ReceiveWindows] decides how much the client may send.
/// 3. The port's [StreamFactory] creates a [Stream] for a new request: a gRPC call or an HTTP
///    exchange.
/// 4. The stream responds through [Outbound], which combines all frames of one event-loop turn in
///    one buffer, one write and one flush. [Sending] queues data that the flow-control windows do
///    not permit yet.
///
/// Limits: [Limits] has the values. [Abuse] counts frames that cost the server more than the
/// client, [StreamReceiveState] reserves the memory of a request, and [Watchdog] checks the time
/// limits.
///
/// All state is confined to the connection's event loop.
///
/// Not here: gRPC, HTTP handlers, and the detection of HTTP/2 on a new connection.
package kv.plugin.protocol.http2.connection;
