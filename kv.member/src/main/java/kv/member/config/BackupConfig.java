package kv.member.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/// Settings of the continuous backup.
///
/// @param url `--backup-url`
/// @param keyFile the key that encrypts the backup; empty for none
/// @param maxLagMs how far the backup may be behind while its target works
/// @param snapshotIntervalMs time between two snapshots
/// @param retentionMs how long a moment can be restored
public record BackupConfig(URI url, Optional<Path> keyFile, long maxLagMs, long snapshotIntervalMs,
        long retentionMs) {
}
