package kv.member.backup.archive;

import java.time.Instant;

/// A point to which the backup can be restored: a state of the cluster, and a time at which it was
/// the newest state on the writing member.
///
/// @param index the last applied entry
/// @param revision the revision after that entry
/// @param timeMs by the writer's clock, in milliseconds since 1970
/// @param appliedSinceMs the entries after the previous moment were applied between this time and
///     `timeMs`; equals `timeMs` if the difference is small
public record BackupMoment(long index, long revision, long timeMs, long appliedSinceMs) {

    /// A moment whose entries were applied just before its time.
    public BackupMoment(long index, long revision, long timeMs) {
        this(index, revision, timeMs, timeMs);
    }

    @Override
    public String toString() {
        return Instant.ofEpochMilli(timeMs) + " (revision " + revision + ", index " + index + ")";
    }
}
