package kv.member.backup.archive;

import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds the pieces to remove from a history of the catalog, in a safe order. Blocks.
///
/// Snapshots go first, oldest first. So whenever it is interrupted, every snapshot that is left
/// still has all entries after it.
///
/// @param action deletes a piece, or counts it for a preview
public record Removal(Archive archive, Action action) {

    /// What is done with a piece.
    @FunctionalInterface
    public interface Action {

        /// Removes one.
        void remove(Piece piece) throws IOException;
    }

    /// Removes a whole history.
    public void all(History history) throws IOException {
        remove(history.snapshots(), _ -> true);
        removeLogs(history, Long.MAX_VALUE, _ -> true);
    }

    /// Keeps a snapshot and all after it. The newest hour stays in the catalog, because its folder
    /// may still get pieces.
    ///
    /// @param cutoffMs pieces without entries are kept from this time on
    public void before(History history, Piece base, long cutoffMs) throws IOException {
        long newestHour = history.logs().stream().mapToLong(Piece::hour).max().orElse(0);
        remove(history.snapshots(), snapshot -> Piece.ORDER.compare(snapshot, base) < 0);
        removeLogs(history, base.last(), log -> log.hour() < newestHour
                ? log.last() < base.last() || log.last() == base.last() && log.timeMs() < cutoffMs
                : log.last() < base.last() && log.kind() == Piece.Kind.LOG);
    }

    /// The first piece of an hour goes last, because the others are found by it.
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

    /// @return whether none is left
    private boolean remove(List<Piece> pieces, Predicate<Piece> unneeded) throws IOException {
        List<Piece> removed = pieces.stream().filter(unneeded).toList();
        for (Piece piece : removed) {
            action.remove(piece);
        }
        return removed.size() == pieces.size();
    }
}
