/// What the offline commands print.
///
/// [ProgressLines] prints the progress of long work, and [RetryingBackupTarget] retries calls while
/// the backup target is unavailable, and says so. [TextTable] is etcdutl's output format `table`.
///
/// Not here: the commands themselves (kv.daemon.backup), the retries of a member's writer, and the
/// tables of kvsh (kv.shell).
package kv.daemon.backup.output;
