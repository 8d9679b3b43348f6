/// Counts the remaining time of leases on the leader, and revokes expired ones. Which leases exist
/// is replicated (kv.store.lease); their remaining time is not, except for checkpoints in the log.
///
/// Read [LeaseLoop] first. [LeaseTimers] keeps the remaining time of each lease and finds those
/// that have expired. [LeaseProposals] proposes their revocation, and the checkpoints, through
/// [LeaderGate]. [LeaderLog] knows the revocations that are not yet applied, and lets requests wait
/// for a commit or for apply. [DeadlineQueue] orders the deadlines, so that a renewal takes
/// constant time.
///
/// After a restart or a change of the leader, a lease gets its full time, or the time of its last
/// checkpoint, plus one election timeout. So a lease may last longer than granted by a limited
/// time, but never expires early: if the log contains a checkpoint, a renewal is confirmed only
/// after the checkpoint has been reset by a committed entry.
package kv.member.service.lease.expiry;
