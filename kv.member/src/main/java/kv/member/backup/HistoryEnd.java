package kv.member.backup;

import java.util.concurrent.TimeUnit;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;

/// Where the next piece of a history begins.
///
/// @param index the last stored entry
/// @param moment the newest moment up to it
/// @param hour the hour of the last piece; [#NO_HOUR] if nothing is stored yet
record HistoryEnd(String history, long index, long fingerprint, Moment moment, long hour) {

    static final long NO_HOUR = -1;

    /// A smaller difference between two clocks is hidden by repeating the later time.
    private static final long MAX_CLOCK_LAG_MS = TimeUnit.MINUTES.toMillis(1);

    static HistoryEnd after(Piece piece, Moment moment) {
        return new HistoryEnd(
                piece.history(), piece.last(), piece.fingerprint(), moment, piece.hour());
    }

    static HistoryEnd after(LogPiece log) {
        return after(log.piece(), log.moments().getLast());
    }

    boolean isNew() {
        return hour == NO_HOUR;
    }

    /// Whether a clock is so far behind that the history cannot go on with it.
    boolean isAheadOf(long nowMs) {
        return moment.timeMs() - nowMs > MAX_CLOCK_LAG_MS;
    }
}
