/// The client side of an HTTP/1.1 proxy: [HttpForwarder] passes a request on to a server, and its
/// response back to the client. [BlockingConnection] serves a proxy that only copies bytes.
///
/// The choice of the server and the responses to failures are in `kv.server`.
package kv.transport.forward;
