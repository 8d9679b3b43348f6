package kv.member.backup.archive;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Follows the [HistoryLineage] of the histories at a target. Blocks.
public record HistoryAncestry(BackupArchive archive, List<BackupHistory> histories) {

    /// The writer named in a history's newest log piece or, if that is unreadable, in its newest
    /// readable snapshot.
    public Optional<PieceOrigin> writer(BackupHistory history) throws IOException {
        for (BackupPiece piece : Stream.concat(history.logs().reversed().stream().limit(1),
                history.snapshots().reversed().stream()).toList()) {
            try {
                return Optional.of(archive.header(piece).origin());
            } catch (DamagedPiece e) {
                // try the next piece, which records the same lineage
            }
        }
        return Optional.empty();
    }

    /// Whether a history has a snapshot, or its headers record that it once had one.
    public boolean hadSnapshot(BackupHistory history) throws IOException {
        return !history.snapshots().isEmpty()
                || writer(history).flatMap(origin -> origin.notes().checkedSnapshot()).isPresent();
    }

    /// Reads how a history began, and which history it follows.
    public HistoryLineage lineageOf(BackupHistory history) throws IOException {
        return writer(history).map(origin -> origin.notes().lineage())
                .orElse(HistoryLineage.UNKNOWN);
    }

    /// Whether a history may be the next one after another in the same cluster. That is so if it
    /// names the other as its parent, or has begun after a gap in a history that is lost or
    /// unreadable.
    public boolean mayFollow(BackupHistory later, BackupHistory earlier) throws IOException {
        HistoryLineage lineage = lineageOf(later);
        Optional<BackupHistory> parent = parent(lineage);
        return lineage.continues(earlier) || lineage.kind() == HistoryLineage.Kind.GAP
                && (parent.isEmpty() || writer(parent.get()).isEmpty());
    }

    /// The parent history that a lineage names, if it is still at the target.
    public Optional<BackupHistory> parent(HistoryLineage lineage) {
        return histories.stream().filter(history -> history.id().equals(lineage.parentId()))
                .findAny();
    }
}
