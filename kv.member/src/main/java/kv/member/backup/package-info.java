/// Writes the continuous backup, while this member leads.
///
/// Read [BackupWriter][kv.member.backup.BackupWriter] first. In each term, `HistoryChoice` finds
/// the history to continue or begins one. Then `LogShipping` stores the entries, and beside it
/// `Upkeep` stores snapshots and applies the `Retention`. `ChainCheck` decides whether the end can
/// be restored. Their state is confined to the writer's loop; `Jobs` runs the calls of the target
/// on other threads.
///
/// Nothing here needs a lock at the target. Only committed entries are written, so a deposed leader
/// adds what its successor adds too. A piece is only deleted if a snapshot that was just read
/// replaces it, and that stays true however late the deletion happens.
///
/// The writer's loop, `kvd-backup`, looks at the published view ten times a second. It asks
/// `kvd-wal` for the new entries in slices of 512 KiB, as for a follower that is behind. A leader
/// proves from its own log that a history is its cluster's.
///
/// Not here: the format (kv.member.backup.archive), and the targets, which are plugins.
package kv.member.backup;
