/// The command `kvd snapshot`: saves a snapshot of a running member, shows the status of a file,
/// and restores a file into a new data directory.
///
/// Read [SnapshotProgram] (the command line), then [Restore] (its steps, and the state after a
/// crash between them). kv.store.bolt defines the file format.
///
/// Not here: sending snapshots to clients (kv.member.snapshot) and to peers.
package kv.daemon.backup;
