package kv.member.backup;

import kv.member.backup.archive.Archive;
import kv.member.loop.Clock;

/// What the classes of the writer share.
record Parts(BackupSource source, OwnLog log, Archive archive, Jobs jobs, Clock clock,
        BackupWriter.Settings settings, BackupMetrics metrics) {

    /// The time by this member's clock.
    long nowMs() {
        return Math.max(0, clock.unixMs());
    }
}
