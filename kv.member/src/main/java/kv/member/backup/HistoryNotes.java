package kv.member.backup;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.member.backup.archive.Lineage;
import kv.member.backup.archive.Notes;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.member.log.Log;

/// The [Notes] of the history that this member writes. Each piece carries them to the next leader.
/// Confined to the writer's loop.
final class HistoryNotes {

    private static final Log LOG = Log.of(HistoryNotes.class);
    /// The delay before a shortened retention applies, so that an operator can undo a mistake.
    private static final long SHORTER_DELAY_MS = TimeUnit.DAYS.toMillis(1);

    private final Parts parts;
    private final Lineage lineage;
    private final long earlierRetentionMs;
    private final long shorterSinceMs;
    private Optional<Piece> checked;
    private long checkedMs;

    /// @param earlier the writer of the history's last piece, or this member for a new history
    HistoryNotes(Parts parts, Origin earlier) {
        this.parts = parts;
        Notes notes = earlier.notes();
        lineage = notes.lineage();
        checked = notes.checked();
        checkedMs = notes.checkedMs();
        earlierRetentionMs = earlier.retentionMs();
        shorterSinceMs = notes.shorterSinceMs() > 0 ? notes.shorterSinceMs() : parts.nowMs();
        if (keepsLonger()) {
            LOG.warn("--backup-retention is shorter than that of the earlier leader",
                    "applies-at", Instant.ofEpochMilli(shorterAtMs()),
                    "next-step", "give all members the same value");
        }
    }

    private long shorterAtMs() {
        return shorterSinceMs + Math.min(SHORTER_DELAY_MS, earlierRetentionMs);
    }

    private boolean keepsLonger() {
        return parts.settings().config().retentionMs() < earlierRetentionMs
                && parts.nowMs() < shorterAtMs();
    }

    /// This member as the writer of a piece, with the retention that applies now.
    Origin origin() {
        Origin own = parts.source().origin();
        boolean longer = keepsLonger();
        return own.with(longer ? earlierRetentionMs : own.retentionMs(),
                new Notes(lineage, checked, checkedMs, longer ? shorterSinceMs : 0));
    }

    /// The newest snapshot that was read back intact.
    Optional<Piece> checked() {
        return checked;
    }

    /// When the checked snapshot and the log after it were last read back; 0 if a read-back is due
    /// at once.
    long checkedMs() {
        return checkedMs;
    }

    /// Whether the end of the history is known not to be restorable from this snapshot.
    boolean isBroken(Piece snapshot) {
        return checkedMs == Notes.BROKEN && checked.filter(snapshot::equals).isPresent();
    }

    void setChecked(Piece snapshot, long timeMs) {
        checked = Optional.of(snapshot);
        checkedMs = timeMs;
    }
}
