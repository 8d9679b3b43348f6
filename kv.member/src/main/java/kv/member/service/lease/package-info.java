/// Implements `etcdserverpb.Lease`. Grants and revocations go through the log; the remaining time
/// of a lease is known to the leader only.
///
/// Read [ReplicatedLease] first, then [LeaseRouting], which forwards requests to the leader.
/// [LeaseTimes] creates the leader's responses. [KeepAliveStream] handles a client's stream of
/// renewals. Between kvd members these travel in batches, from a [RenewalBatcher] to
/// [RenewalBatchResults].
///
/// A follower fetches the keys of four leases at a time from the leader; further `LeaseTimeToLive`
/// calls with keys wait. While 2,048 renewals are under way, each stream gets one at a time.
package kv.member.service.lease;
