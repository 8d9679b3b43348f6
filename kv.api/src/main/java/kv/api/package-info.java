/// Errors that clients receive: [ErrorCode] is etcd's table of errors, [StatusCode] has gRPC's
/// codes, and [KvException] carries an error to the caller.
///
/// Like etcd, kvd answers gRPC reflection with `Unimplemented`. These errors of etcd's table reach
/// no client of kvd:
///
/// - `not capable` is only for clusters before 3.0.
/// - At `watch canceled` and `etcdserver: context deadline exceeded`, the call has already ended.
/// - etcd only logs `no inflight downgrade job`, and sends `cluster ID mismatch` only to members.
/// - Requests about leases time out without the detail
///   `waiting for the applied index took too long`.
///
/// Not here: the encoding of errors, which each protocol defines.
package kv.api;
