package kv.member.backup;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.PieceOrigin;
import kv.member.backup.archive.WriterNotes;
import kv.member.log.Log;

/// The [WriterNotes] of the history that this member writes. Each piece carries them to the next
/// leader. Confined to the writer's loop.
final class HistoryNotes {

    private static final Log LOG = Log.of(HistoryNotes.class);
    /// The delay before a shortened retention applies, so that an operator can undo a mistake.
    private static final long RETENTION_CUT_DELAY_MS = TimeUnit.DAYS.toMillis(1);

    private final BackupDependencies dependencies;
    private final HistoryLineage lineage;
    private final long earlierRetentionMs;
    private final long retentionCutSinceMs;
    private Optional<BackupPiece> checkedSnapshot;
    private long checkedMs;

    /// @param earlier the writer of the history's last piece, or this member for a new history
    HistoryNotes(BackupDependencies dependencies, PieceOrigin earlier) {
        this.dependencies = dependencies;
        WriterNotes notes = earlier.notes();
        lineage = notes.lineage();
        checkedSnapshot = notes.checkedSnapshot();
        checkedMs = notes.checkedMs();
        earlierRetentionMs = earlier.retentionMs();
        retentionCutSinceMs = notes.retentionCutSinceMs() > 0
                ? notes.retentionCutSinceMs() : dependencies.nowMs();
        if (keepsEarlierRetention()) {
            LOG.warn("--backup-retention is shorter than that of the earlier leader",
                    "applies-at", Instant.ofEpochMilli(retentionCutAppliesAtMs()),
                    "next-step", "give all members the same value");
        }
    }

    private long retentionCutAppliesAtMs() {
        return retentionCutSinceMs + Math.min(RETENTION_CUT_DELAY_MS, earlierRetentionMs);
    }

    private boolean keepsEarlierRetention() {
        return dependencies.settings().config().retentionMs() < earlierRetentionMs
                && dependencies.nowMs() < retentionCutAppliesAtMs();
    }

    /// This member as the writer of a piece, with the retention that applies now.
    PieceOrigin origin() {
        PieceOrigin own = dependencies.source().origin();
        boolean longer = keepsEarlierRetention();
        return own.with(longer ? earlierRetentionMs : own.retentionMs(),
                new WriterNotes(lineage, checkedSnapshot, checkedMs,
                        longer ? retentionCutSinceMs : 0));
    }

    /// The newest snapshot that was read back intact.
    Optional<BackupPiece> checkedSnapshot() {
        return checkedSnapshot;
    }

    /// When the checked snapshot and the log after it were last read back; 0 if a read-back is due
    /// at once, and [WriterNotes#BROKEN] if the last one has found damage.
    long checkedMs() {
        return checkedMs;
    }

    /// Whether the end of the history is known not to be restorable from this snapshot.
    boolean isBroken(BackupPiece snapshot) {
        return checkedMs == WriterNotes.BROKEN
                && checkedSnapshot.filter(snapshot::equals).isPresent();
    }

    void setChecked(BackupPiece snapshot, long timeMs) {
        checkedSnapshot = Optional.of(snapshot);
        checkedMs = timeMs;
    }
}
