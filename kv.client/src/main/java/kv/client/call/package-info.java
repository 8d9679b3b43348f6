/// Calls of a cluster's services by a thread that may wait. [Caller] waits for single responses,
/// [PulledStream] for those of a stream, and [AwaitedStream] for the end of a stream.
///
/// Not here: the connections, which are a plugin (`kv.api.spi.client`).
package kv.client.call;
