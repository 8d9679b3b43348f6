/// Counts the remaining time of leases on the leader, and revokes expired ones. Which leases exist
/// is replicated (kv.store.lease); their remaining time is not, except for checkpoints in the log.
///
/// Read [LeaseLoop] first. [LeaseTimers] keeps the remaining time of each lease and finds those
/// that have expired. [LeaseProposals] proposes their revocation, and the checkpoints, through
/// [LeaderGate]. [LeaseLogTracker] knows the revocations that are not yet applied, and lets
/// requests wait for a commit or for apply. [DeadlineQueue] orders the deadlines, so that a renewal
/// takes constant time.
///
/// After a restart or a change of the leader, a lease gets its full time, or the time of its last
/// checkpoint, plus one election timeout. So a lease may last longer than granted by a limited
/// time, but never expires early: if the log contains a checkpoint, a renewal is confirmed only
/// after the checkpoint has been reset by a committed entry.
///
/// - `kvd-lease` starts the timers when an entry of the leader's own term has been applied.
/// - The time of a lease is real time. `kvd-lease` has a thread of its own, so neither a large
///   entry nor a slow sync stops it or delays a renewal.
/// - A renewal needs no log entry, and counts from its arrival at the leader. It is answered when
///   the leadership is confirmed as for a read, once for many renewals; a sole voter needs no
///   confirmation.
/// - A renewal waits for apply only if the leader cannot judge it otherwise: it has applied no
///   entry of its term, does not know the lease, or has a revocation of it in its log, which apply
///   may still deny. `kvd-raft` reports each revocation when it appends it, so no renewal passes
///   one.
/// - A follower sends the renewals that arrive during one request together in the next, up to 1,024
///   (`/leases/batch` on the peer port). One that waits for the log delays the others by at most
///   50 ms, and then gets a request of its own. A leader that does not know the path, etcd or an
///   earlier kvd, gets single requests until its term ends.
/// - Expired leases are revoked through the log, by a proposal that is void if the term has changed
///   and has no other time limit. At most 128 wait to be applied, so that they do not crowd out
///   other writes.
/// - Checkpoints of the remaining time go into the log every ten seconds, or every tenth of a
///   longer lease's time.
/// - etcd members do not reset checkpoints by default. So the leader checks whether every member
///   runs kvd. It writes checkpoints only while that is the case, and resets them when an etcd
///   member joins. It also resets them when a member stops, which may come back as etcd. Snapshots
///   contain none.
///
/// A sole voter commits nothing while it applies a large change, so it answers the first renewal
/// after a checkpoint only afterwards.
package kv.member.service.lease.expiry;
