/// Checks before a restore whether the disk has enough free space.
///
/// [RestoreSpace][kv.daemon.backup.disk.RestoreSpace] compares the sizes that the backup has
/// recorded with the free space.
///
/// Not here: the command and the restore itself (kv.daemon.backup).
package kv.daemon.backup.disk;
