/// The services `v3lockpb.Lock` and `v3electionpb.Election`. They have no state of their own: a
/// lock or a candidacy is a key with a lease under the name's prefix, in the format of etcd's
/// client library. So clients that use that library and clients that call these services exclude
/// each other correctly.
///
/// Read [KeyQueue] first: the keys under a prefix are a queue, ordered by create revision. The
/// first key holds the lock or is the leader. [MemberLock] and [MemberElection] are the services;
/// [QueuedCall] handles one `Lock` or `Campaign` call, and [LeaderFeed] one `Observe` call. They
/// call this member's KV, lease and watch services through [LocalServices], with the caller's
/// identity, which a [kv.member.call.KeptLogin] keeps while they wait.
///
/// Errors reach the client with code `UNKNOWN` and only their text, as with etcd.
package kv.member.service.concurrency;
