/// The format of a continuous backup: the names and contents of its objects, and how they add up to
/// histories. docs/internals/backup-format.md describes it for other programs.
///
/// Read [BackupArchive] first. A [BackupPiece] is the name of an object, and `PieceCodec` encodes
/// its content. An [EntryChainReader] reads the entries after a snapshot.
///
/// Not here: who writes and deletes what, and when (kv.member.backup), the targets, which are
/// plugins, and the commands (kv.daemon).
package kv.member.backup.archive;
