/// Implements `etcdserverpb.Lease`. Grants and revocations go through the log; the remaining time
/// of a lease is known to the leader only.
///
/// Read [ReplicatedLease] first, then [LeaseRouting], which forwards requests to the leader.
/// [LeaseTimes] creates the leader's responses. [KeepAliveStream] handles a client's stream of
/// renewals. Between kvd members these travel in batches, from a [RenewalLane] to [BatchResults].
package kv.member.service.lease;
