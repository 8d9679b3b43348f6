package kv.member.backup.archive;

import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Removes pieces of a backup history in a safe order. Blocks.
///
/// Snapshots are removed first, oldest first. So if the removal is interrupted, every remaining
/// snapshot still has all entries after it.
///
/// @param action deletes a piece, or counts it for a preview
public record PieceRemover(BackupArchive archive, Action action) {

    /// The action for each piece that is to be removed.
    @FunctionalInterface
    public interface Action {

        /// Deletes the piece, or counts it for a preview.
        void remove(BackupPiece piece) throws IOException;
    }

    /// Removes a whole history.
    public void removeHistory(BackupHistory history) throws IOException {
        remove(history.snapshots(), piece -> true);
        removeLogs(history, Long.MAX_VALUE, piece -> true);
    }

    /// Removes the pieces before the snapshot `base`. The first piece of the newest hour stays in
    /// the catalog, because that hour's folder may still get pieces.
    ///
    /// @param cutoffMs pieces without entries are kept from this time on
    public void removeBefore(BackupHistory history, BackupPiece base, long cutoffMs)
            throws IOException {
        long newestHour = history.logs().stream().mapToLong(BackupPiece::epochHour).max().orElse(0);
        remove(history.snapshots(), snapshot -> BackupPiece.ORDER.compare(snapshot, base) < 0);
        removeLogs(history, base.lastIndex(), log -> log.epochHour() < newestHour
                ? log.lastIndex() < base.lastIndex()
                        || log.lastIndex() == base.lastIndex() && log.timeMs() < cutoffMs
                : log.lastIndex() < base.lastIndex() && log.kind() == BackupPiece.Kind.LOG);
    }

    /// Removes unneeded log pieces. The first piece of an hour is removed last, because the others
    /// are found through it.
    ///
    /// @param lastIndex hours that begin after this entry are not listed
    private void removeLogs(BackupHistory history, long lastIndex, Predicate<BackupPiece> unneeded)
            throws IOException {
        for (List<BackupPiece> firsts : history.logs().stream().collect(Collectors.groupingBy(
                BackupPiece::epochHour, TreeMap::new, Collectors.toList())).values()) {
            if (firsts.stream().anyMatch(first -> first.lastIndex() <= lastIndex)
                    && remove(archive.restOfHour(firsts.getFirst()), unneeded)) {
                remove(firsts, unneeded);
            }
        }
    }

    /// @return whether all given pieces were removed
    private boolean remove(List<BackupPiece> pieces, Predicate<BackupPiece> unneeded)
            throws IOException {
        List<BackupPiece> removed = pieces.stream().filter(unneeded).toList();
        for (BackupPiece piece : removed) {
            action.remove(piece);
        }
        return removed.size() == pieces.size();
    }
}
