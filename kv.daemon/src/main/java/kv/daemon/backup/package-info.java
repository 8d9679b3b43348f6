/// The commands `kvd snapshot` and `kvd backup`. The first saves a snapshot of a member, shows the
/// status of a file, and restores a file into a new data directory. The second lists, checks and
/// restores a continuous backup.
///
/// Read [SnapshotProgram] (the command line), then [Restore] (its steps, and the state after a
/// crash between them). kv.store.bolt defines the file format. For [BackupProgram], read
/// `RestoreGoal` (which history, which index) and `BackupReplay` (from there to the rows of an
/// engine).
///
/// A restore of a continuous backup loads a snapshot from the target into an engine, and applies
/// the entries with the loop of `kvd-apply` and the writer's recorded settings
/// (`kv.member.offline.EngineReplay`). That engine becomes the one of the new member, or is written
/// as a snapshot file and deleted. The replay reads up to 16 pieces at once.
///
/// Not here: sending snapshots to clients (kv.member.storage.snapshot) and to peers, and the format
/// of a continuous backup (kv.member.backup.archive).
package kv.daemon.backup;
