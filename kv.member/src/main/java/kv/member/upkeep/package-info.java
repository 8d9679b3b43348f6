/// What a member does by itself from time to time: compactions and checks for corruption.
///
/// Every member runs an [AutoCompactor], but only the leader proposes compactions. A failed one is
/// repeated at the next check. Mode `space` is in kv.member.upkeep.space; the others follow etcd:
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
/// kvd adds two that raise no alarm: [DigestMonitor] always compares the digests that members
/// already hold ([ChecksumPages]), and [FileVerification] reads the member's own files.
/// [IntegrityChecks] creates both, and reports what they have found.
///
/// Digests need a compaction. [LiveKeyComparison] needs none: it compares running checksums of the
/// live keys ([LiveKeysPage]).
///
/// Every member compares itself with the voters in both ways: its live keys in each
/// [LiveKeysRound], and its digests at the monitor's interval and before each snapshot for another
/// member. If a majority of all voters, and at least two, agree on other data ([VoterChecksums]),
/// its [DataVerdict] is *contradicted*. [DataQuarantine] then lets no snapshot out, the member's
/// gate refuses the calls for data, and [ContradictedStepDown] gives up the leadership. A missing
/// response is never evidence, so members that are down, run etcd or hold no common compaction
/// block nothing. Nor is a contradicted member ([DataMark]), so these stay a minority.
///
/// The verdict is stored ([DataVerdictFile]), because a restart loses the digests. It ends when a
/// majority agrees at a later compaction, a snapshot replaces the state, the member is the only
/// voter, or an operator trusts its data. Each member also remembers whom it has seen contradicted
/// ([KnownDataVerdicts]), so that it can withdraw their snapshots from the backup when it leads.
///
/// A compaction computes etcd's hash while any member has `CompactHashCheck` on, runs etcd or a
/// release of kvd before 0.4, or has not responded since this one started, unless it was added and
/// has never run. A member that is down counts as what it last was. The needs of others count from
/// the end of the log's replay. A compaction without a hash adopts an equal one that `HashKV` has
/// computed before. `HashKV` then responds in this way:
///
/// - At a revision after the compaction, or 0, it is always computed from the rows.
/// - At the compact revision, it is the compaction's hash, and `compact_revision` is the previous
///   one. Without that hash it is computed from the rows that are left, and `compact_revision` is
///   this one.
/// - At the revision of one of the ten newest compactions, it is that compaction's hash. Without
///   it, the error is `required revision has been compacted`.
///
/// Not here: how a hash is computed (kv.store), and what the alarm forbids
/// (kv.member.consensus.apply).
package kv.member.upkeep;
