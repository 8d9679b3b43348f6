/// Places for continuous backups, such as a directory or a bucket. A plugin implements
/// [kv.api.spi.backup.BackupProvider], and is tested with `kv.tck.backup.BackupTargetContract`.
package kv.api.spi.backup;
