/// What the server puts around the backup target of any plugin, above all the encryption.
///
/// Start with [EncryptedBackupTarget], which has the stored format. [BackupKey] reads the key file.
/// [BackupProbe] tests the target at the start, and [WatchedBackupTarget] shows a call that hangs.
///
/// Not here: what the objects contain (`kv.member.backup.archive`), and the cipher, which is
/// Tink's.
package kv.server.plugin.backup;
