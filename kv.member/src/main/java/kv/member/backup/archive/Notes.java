package kv.member.backup.archive;

import java.util.Optional;

/// What the writer of a piece knew about its history. The next leader takes it over.
///
/// @param checked the newest snapshot that was read back intact
/// @param checkedMs when that snapshot and the log after it were last read; 0 if never, or
///     [#BROKEN]
/// @param shorterSinceMs since when leaders have asked for a shorter retention; 0 if they have not
public record Notes(Lineage lineage, Optional<Piece> checked, long checkedMs, long shorterSinceMs) {

    /// In place of a time: the snapshot or the log after it has been found damaged.
    public static final long BROKEN = -1;

    /// Those of an earlier release.
    public static final Notes NONE = new Notes(Lineage.UNKNOWN, Optional.empty(), 0, 0);
}
