package kv.member.backup.archive;

import java.util.Optional;

/// Facts about a backup history that each piece's header carries, so that the next leader can
/// continue with them.
///
/// @param checkedSnapshot the newest snapshot that was read back intact
/// @param checkedMs when that snapshot and the log after it were last read; 0 if never, or
///     [#BROKEN]
/// @param retentionCutSinceMs since when leaders have asked for a shorter retention; 0 if they have
///     not
public record WriterNotes(HistoryLineage lineage, Optional<BackupPiece> checkedSnapshot,
        long checkedMs, long retentionCutSinceMs) {

    /// A value of `checkedMs`: the snapshot or the log after it has been found damaged.
    public static final long BROKEN = -1;

    /// The value for pieces of earlier releases, which recorded no notes.
    public static final WriterNotes NONE =
            new WriterNotes(HistoryLineage.UNKNOWN, Optional.empty(), 0, 0);
}
