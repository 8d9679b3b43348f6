/// HTTP/1.1. It serves `/version`, `/health`, `/metrics`, the JSON gateway and the peer port; each
/// of these is a path handler.
///
/// Read [HttpProtocol] (one per port), [HttpConfig] and [AccessControl] first. Each channel has an
/// [HttpConnection], which serves its requests one at a time, and a [RequestClock] for the time
/// limits. [HttpSite] finds the handler through [Routes], and an [Exchange] sends the response.
/// [RequestMemory] lets a large request wait for memory.
///
/// Not here: parsing (Netty does it), the path handlers, TLS, and HTTP/2.
package kv.transport.http;
