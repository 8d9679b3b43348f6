package kv.member.backup;

import java.util.concurrent.TimeUnit;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.LogPiece;

/// The stored end of a backup history, where its next piece begins.
///
/// @param index the last stored entry
/// @param moment the newest moment up to that entry
/// @param epochHour the hour of the last piece; [#NO_HOUR] if nothing is stored yet
record HistoryEnd(String historyId, long index, long fingerprint, BackupMoment moment,
        long epochHour) {

    static final long NO_HOUR = -1;

    /// How far the local clock may be behind the history's last time. Such a lag is hidden by
    /// repeating that time.
    private static final long MAX_CLOCK_LAG_MS = TimeUnit.MINUTES.toMillis(1);

    static HistoryEnd after(BackupPiece piece, BackupMoment moment) {
        return new HistoryEnd(piece.historyId(), piece.lastIndex(), piece.fingerprint(), moment,
                piece.epochHour());
    }

    static HistoryEnd after(LogPiece log) {
        return after(log.piece(), log.moments().getLast());
    }

    boolean isNew() {
        return epochHour == NO_HOUR;
    }

    /// Whether the history's last time is so far ahead of `nowMs` that this member cannot continue
    /// it.
    boolean isAheadOf(long nowMs) {
        return moment.timeMs() - nowMs > MAX_CLOCK_LAG_MS;
    }
}
