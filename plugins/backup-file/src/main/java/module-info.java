/// Keeps backups in a directory: `--backup-url file:///PATH`.
module kv.plugin.backup.file {
    requires kv.api;

    provides kv.api.spi.backup.BackupProvider with kv.plugin.backup.file.DirectoryProvider;
}
