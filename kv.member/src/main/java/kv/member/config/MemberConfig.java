package kv.member.config;

import java.nio.file.Path;
import java.util.Optional;

/// Name and files of the member.
///
/// @param name `--name`; should be unique in the cluster
/// @param dataDirectory `--data-dir`, by default `<name>.etcd`
/// @param dedicatedWal `--wal-dir`, which contains the log's segments; empty if the log is in the
///     data directory
/// @param snapshotCount number of applied entries between two snapshots, `--snapshot-count`
/// @param catchUpEntries number of log entries before a snapshot that are kept for slow followers
public record MemberConfig(
        String name,
        Path dataDirectory,
        Optional<Path> dedicatedWal,
        long snapshotCount,
        long catchUpEntries) {

    /// Directory of the log's segments.
    public Path walDirectory() {
        return dedicatedWal.orElseGet(() -> memberDirectory().resolve("wal"));
    }

    /// Directory of the log, snapshots and storage engine.
    public Path memberDirectory() {
        return dataDirectory.resolve("member");
    }
}
