/// The encryption of backups, around the target of any plugin.
///
/// Start with [EncryptedBackupTarget], which has the stored format. [BackupKey] reads the key file.
///
/// Not here: what the objects contain (`kv.member.backup.archive`), and the cipher, which is
/// Tink's.
package kv.server.plugin.backup;
