/// Progress output and retries for long-running commands.
///
/// [ProgressLines][kv.daemon.backup.progress.ProgressLines] prints the progress, and
/// [RetryingBackupTarget][kv.daemon.backup.progress.RetryingBackupTarget] retries calls while the
/// backup target is unavailable.
///
/// Not here: the commands themselves (kv.daemon.backup), and the retries of a member's writer.
package kv.daemon.backup.progress;
