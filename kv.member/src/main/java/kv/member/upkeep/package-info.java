/// What a member does by itself from time to time: compactions and checks for corruption.
///
/// Every member runs an [AutoCompactor], but only the leader proposes compactions. A failed one is
/// repeated at the next check. The schedules follow etcd's:
///
/// - [PeriodicSchedule] samples the revision ten times per interval and keeps the samples of one
///   period. The first compaction comes after one full period, later ones every period, or every
///   hour if the period is longer.
/// - [RevisionSchedule] compacts every five minutes and keeps the newest revisions.
///
/// etcd has three checks that all members have the same data, each enabled by a flag.
/// [InitialCheck] runs on a starting member. [PeriodicCheck] and [CompactionCheck] run on the
/// leader and find the members for which the alarm `CORRUPT` is raised. All three compare the
/// members' hashes ([MemberHash]). [PeerHashes] fetches those of other members, and
/// [CorruptionMonitor] schedules the checks. [CorruptionChecks] connects them to a member.
///
/// kvd adds two that raise no alarm: [HashWatch] always compares the digests that members already
/// hold ([HeldHashes]), and [FileVerification] reads the member's own files. [Integrity] creates
/// both, and reports what they have found.
///
/// Not here: how a hash is computed (kv.store), and what the alarm forbids
/// (kv.member.consensus.apply).
package kv.member.upkeep;
