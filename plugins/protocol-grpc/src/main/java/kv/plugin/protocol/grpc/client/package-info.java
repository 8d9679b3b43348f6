/// The gRPC client.
///
/// Read in this order: [GrpcSession] (a session and its connections), [Caller] (makes a call to a
/// method of the table), then any `Remote…` record (implements a service's interface with
/// [Caller]).
///
/// Responses arrive on the session's event loop. With [kv.api.service.AwaitedReply] the caller can
/// wait on its own thread.
///
/// Among several endpoints, [FailoverChannel] finds one that responds, and [FailoverCall] repeats
/// reads.
///
/// Not here: repeating a write. Only the caller can find out whether it has had its effect.
package kv.plugin.protocol.grpc.client;
