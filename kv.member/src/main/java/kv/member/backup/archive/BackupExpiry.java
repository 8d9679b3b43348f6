package kv.member.backup.archive;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Distinguishes backup pieces that the retention has deleted from pieces that are lost. Blocks.
public record BackupExpiry(BackupArchive archive) {

    /// Whether the moments from an index on have expired since a history was listed.
    public boolean hasExpiredSince(BackupHistory listed, long index) throws IOException {
        Optional<BackupPiece> oldest = archive.catalog().stream()
                .filter(history -> history.id().equals(listed.id()))
                .flatMap(history -> history.snapshots().stream()).findFirst();
        return oldest.isEmpty() ? mayBeDeleted(listed, archive.histories())
                : index <= oldest.get().lastIndex()
                        && !oldest.get().equals(listed.snapshots().getFirst());
    }

    /// Whether a history is old enough, by both retention periods, for the writer of a descendant
    /// history to delete it.
    public boolean mayBeDeleted(BackupHistory history, List<BackupHistory> all) throws IOException {
        HistoryAncestry ancestry = new HistoryAncestry(archive, all);
        long ownMs = ancestry.writer(history).map(PieceOrigin::retentionMs).orElse(0L);
        Set<String> line = new HashSet<>(Set.of(history.id()));
        for (BackupHistory later : all) {
            Optional<PieceOrigin> heir = ancestry.writer(later)
                    .filter(writer -> line.contains(writer.notes().lineage().parentId()));
            heir.ifPresent(origin -> line.add(later.id()));
            long ageMs = newestMs(later) - newestMs(history);
            if (heir.filter(writer -> ageMs >= Math.max(ownMs, writer.retentionMs())).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static long newestMs(BackupHistory history) {
        return history.pieces().mapToLong(BackupPiece::timeMs).max().orElseThrow();
    }
}
