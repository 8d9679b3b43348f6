/// Keeps a long command going, and visible.
///
/// [ProgressLines][kv.daemon.backup.progress.ProgressLines] reports how far it is, and
/// [PatientTarget][kv.daemon.backup.progress.PatientTarget] waits for a target that fails for a
/// while.
///
/// Not here: the commands themselves (kv.daemon.backup), and the retries of a member's writer.
package kv.daemon.backup.progress;
