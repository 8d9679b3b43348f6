/// WebSockets (RFC 6455) on HTTP/1.1 connections. [Handshake] checks the request, and
/// [SocketConnection] serves the connection afterwards. Frames are encoded and decoded by Netty.
///
/// Deliberately not here: extensions such as compression, and the meaning of the messages.
package kv.transport.http.websocket;
