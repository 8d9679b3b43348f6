package kv.api.report;

import java.util.Objects;

/// The state of the continuous backup at one member: the response to `/kvd/backup`.
///
/// @param writing whether the member writes the backup; if not, the other values say nothing
/// @param ageMs the age of the newest moment that can be restored
/// @param ageUnknown whether a new leader has not reached the target yet
/// @param differs whether the member stores no snapshots, because its data differs
/// @param revision the newest that can be restored; 0 before the first snapshot
/// @param snapshotTimeMs the time of the newest snapshot that was read back; 0 if there is none
/// @param checkedTimeMs when that snapshot and the log after it were last read back; 0 if never
/// @param error the error of a step that still fails, or empty
public record BackupReport(boolean writing, long ageMs, boolean ageUnknown, boolean differs,
        long maxLagMs, long revision, long snapshotTimeMs, long checkedTimeMs, String error) {

    /// Refuses a response that is no such report.
    public BackupReport {
        Objects.requireNonNull(error);
    }
}
