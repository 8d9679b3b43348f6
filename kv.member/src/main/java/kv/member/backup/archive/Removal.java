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
public record Removal(Archive archive, Action action) {

    /// The action for each piece that is to be removed.
    @FunctionalInterface
    public interface Action {

        /// Deletes the piece, or counts it for a preview.
        void remove(Piece piece) throws IOException;
    }

    /// Removes a whole history.
    public void all(History history) throws IOException {
        remove(history.snapshots(), _ -> true);
        removeLogs(history, Long.MAX_VALUE, _ -> true);
    }

    /// Removes the pieces before the snapshot `base`. The first piece of the newest hour stays in
    /// the catalog, because that hour's folder may still get pieces.
    ///
    /// @param cutoffMs pieces without entries are kept from this time on
    public void before(History history, Piece base, long cutoffMs) throws IOException {
        long newestHour = history.logs().stream().mapToLong(Piece::hour).max().orElse(0);
        remove(history.snapshots(), snapshot -> Piece.ORDER.compare(snapshot, base) < 0);
        removeLogs(history, base.last(), log -> log.hour() < newestHour
                ? log.last() < base.last() || log.last() == base.last() && log.timeMs() < cutoffMs
                : log.last() < base.last() && log.kind() == Piece.Kind.LOG);
    }

    /// Removes unneeded log pieces. The first piece of an hour is removed last, because the others
    /// are found through it.
    ///
    /// @param lastIndex hours that begin after this entry are not listed
    private void removeLogs(History history, long lastIndex, Predicate<Piece> unneeded)
            throws IOException {
        for (List<Piece> firsts : history.logs().stream().collect(
                Collectors.groupingBy(Piece::hour, TreeMap::new, Collectors.toList())).values()) {
            if (firsts.stream().anyMatch(first -> first.last() <= lastIndex)
                    && remove(archive.restOfHour(firsts.getFirst()), unneeded)) {
                remove(firsts, unneeded);
            }
        }
    }

    /// @return whether all given pieces were removed
    private boolean remove(List<Piece> pieces, Predicate<Piece> unneeded) throws IOException {
        List<Piece> removed = pieces.stream().filter(unneeded).toList();
        for (Piece piece : removed) {
            action.remove(piece);
        }
        return removed.size() == pieces.size();
    }
}
