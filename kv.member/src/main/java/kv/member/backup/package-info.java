/// Writes the continuous backup, while this member leads or stands in for an etcd leader
/// (kv.member.backup.role). What this text says of the leader then holds for that member.
///
/// Read [BackupWriter][kv.member.backup.BackupWriter] first. In each term, `HistorySelector` finds
/// the history to continue or begins one. Then `LogShipping` stores the entries, and beside it
/// `HistoryMaintenance` stores snapshots and applies the `BackupRetention`. `RestorabilityCheck`
/// decides whether the end can be restored, and `SnapshotWithdrawals` marks the snapshots of
/// contradicted members. Their state is confined to the writer's loop; `BackupJobRunner` runs the
/// calls of the target on other threads.
///
/// A failed round is repeated within a minute, but each step that transfers a snapshot has a
/// `CircuitBreaker`. A failure of `HistoryCleanUp` does not fail the round.
///
/// Nothing here needs a lock at the target. Only committed entries are written, so a deposed leader
/// adds what its successor adds too. A piece is only deleted if a snapshot that was just read
/// replaces it, and that stays true however late the deletion happens.
///
/// The writer's loop, `kvd-backup`, polls the published view ten times a second. It asks `kvd-wal`
/// for the new entries in slices of 512 KiB, as for a follower that is behind. A leader proves from
/// its own log that a history belongs to its cluster.
///
/// The leader reports a moment as restorable only if the newest snapshot has been read back intact,
/// and listings of the target have shown all pieces after it:
///
/// - After it has stored a snapshot, and before it deletes what a snapshot replaces, it reads that
///   snapshot.
/// - After an election it lists the pieces since the newest snapshot, with a request for each hour.
/// - Every ten minutes it lists the new pieces, with three requests.
/// - After half of `--backup-snapshot-interval` it reads the newest snapshot and the log after it,
///   up to ten pieces a second.
///
/// A leader continues a history if its own log has the history's end. What the old leader still
/// stores overlaps, and does no harm. After a gap, the log may no longer prove which history the
/// new one follows. The leader then takes a history with its cluster id and no higher index or
/// revision, if that was still written after this member's first start with the backup; otherwise
/// the new history has no parent. A snapshot is given up when the target takes nothing for a
/// minute. A leader that stops stores the rest first, and waits up to 3 seconds for that, before
/// and after it hands over.
///
/// A piece takes at most 8 MiB of the heap, and one entry more. LZ4 unpacks a native library into
/// the temporary directory; if it cannot, it compresses in Java with three times the CPU.
///
/// Times are those of the leader, and do not go back within a history. A leader that begins a new
/// history because its keys cannot read the last one warns of that.
///
/// Not here: the format (kv.member.backup.archive), and the targets, which are plugins.
package kv.member.backup;
