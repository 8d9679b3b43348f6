package kv.member.backup;

import kv.member.backup.archive.Archive;
import kv.member.loop.Clock;

/// The collaborators and settings that all classes of the backup writer use.
record Parts(BackupSource source, OwnLog log, Archive archive, Jobs jobs, Clock clock,
        BackupWriter.Settings settings, BackupMetrics metrics) {

    /// The Unix time by this member's clock, never negative.
    long nowMs() {
        return Math.max(0, clock.unixMs());
    }
}
