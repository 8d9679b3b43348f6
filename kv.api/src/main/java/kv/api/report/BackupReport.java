package kv.api.report;

import java.util.Objects;

/// The state of the continuous backup at one member: the response to `/kvd/backup`.
///
/// @param writing whether this member writes the backup; if not, the other values are meaningless
/// @param ageMs the age of the newest moment that can be restored
/// @param ageUnknown whether the age is unknown because a new leader has not reached the target yet
/// @param differs whether the member stores no snapshots because its data differs from that of
///     other members
/// @param revision the newest revision that can be restored; 0 before the first snapshot
/// @param snapshotTimeMs the time of the newest snapshot that was read back; 0 if there is none
/// @param checkedTimeMs when that snapshot and the log after it were last read back; 0 if never
/// @param error the error of a step that still fails, or empty
/// @param cleanUpError why expired pieces cannot be deleted, or empty. Up to 0.8.0, a member
///     reports that as `error`
/// @param follower null unless this member writes the backup while etcd leads
public record BackupReport(boolean writing, long ageMs, boolean ageUnknown, boolean differs,
        long maxLagMs, long revision, long snapshotTimeMs, long checkedTimeMs, String error,
        String cleanUpError, Follower follower) {

    /// What only a writer that follows an etcd leader reports.
    ///
    /// @param unconfirmed whether no recent read has confirmed that the member has all writes
    /// @param gapEndMs when the backup was resumed after its last gap; 0 if none is within the
    ///     retention
    public record Follower(boolean unconfirmed, long gapEndMs) {
    }

    /// Requires the field `error`, so that other JSON is not mistaken for a backup report.
    public BackupReport {
        Objects.requireNonNull(error);
        cleanUpError = Objects.requireNonNullElse(cleanUpError, "");
    }

    /// This report from a writer that follows an etcd leader.
    public BackupReport with(Follower writer) {
        return new BackupReport(writing, ageMs, ageUnknown, differs, maxLagMs, revision,
                snapshotTimeMs, checkedTimeMs, error, cleanUpError, writer);
    }
}
