/// Keeps backups in a directory: `--backup-url file:///PATH`.
///
/// It only stores, lists and deletes objects. Its provider is the place to start reading.
///
/// Not here: the format, compression, encryption and retention of backups, which kvd adds.
module kv.plugin.backup.file {
    requires kv.api;

    provides kv.api.spi.backup.BackupProvider with kv.plugin.backup.file.DirectoryProvider;
}
