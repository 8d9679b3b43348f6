/// Lets a restore run before every start of a member, and still take effect only once.
///
/// [RestoredCluster][kv.daemon.backup.once.RestoredCluster] finds out whether the restore is over.
///
/// Not here: the command and the restore itself (kv.daemon.backup).
package kv.daemon.backup.once;
