package kv.member.backup;

import kv.member.backup.archive.BackupArchive;
import kv.member.loop.Clock;

/// The collaborators and settings that all classes of the backup writer use.
record BackupDependencies(BackupSource source, LocalLogReader log, BackupArchive archive,
        BackupJobRunner jobs, Clock clock, BackupWriter.Settings settings, BackupMetrics metrics) {

    /// The Unix time by this member's clock, never negative.
    long nowMs() {
        return Math.max(0, clock.unixMs());
    }
}
