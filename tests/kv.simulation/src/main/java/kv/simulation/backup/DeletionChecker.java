package kv.simulation.backup;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/// Checks that a member may delete a backup piece. The checker knows which objects are truncated,
/// and reads none.
///
/// - A cluster deletes only in its own histories, and in those from which it was restored.
/// - Every moment within the retention that was restorable before the deletion is still restorable
///   after it, without a withdrawn snapshot.
/// - The end of a history is deleted only if it has expired, and another history of the cluster has
///   an intact snapshot.
///
/// @param deleter the cluster of the deleting member
/// @param cutoffMs the oldest time within the retention, by the member's clock
record DeletionChecker(BackupSite site, ClusterGeneration deleter, long cutoffMs) {

    void delete(StoredPiece piece) {
        require(deleter.descendsFrom(site.owner(piece.history())), piece,
                "its history is of a cluster from which the member's does not come");
        List<StoredPiece> before = intactPieces(piece.history());
        site.remove(piece.name());
        BitSet lost = restorableIndexes(before);
        int end = lost.length() - 1;
        lost.andNot(restorableIndexes(intactPieces(piece.history())));
        // The state at the cutoff is that of the newest piece before it, or a later one.
        long neededFrom = before.stream().filter(one -> one.timeMs() <= cutoffMs)
                .mapToLong(StoredPiece::lastIndex).max().orElse(0);
        boolean expired = neededFrom >= end && site.intactSnapshots().stream().anyMatch(other ->
                !other.history().equals(piece.history()) && site.owner(other.history()) == deleter);
        boolean unneeded = lost.isEmpty() || lost.length() <= Math.min(neededFrom, end);
        require(expired || unneeded, piece, "the entries up to "
                + (lost.length() - 1) + " can no longer be restored, but the retention needs those"
                + " from " + Math.min(neededFrom, end) + " to " + end);
    }

    private List<StoredPiece> intactPieces(String history) {
        return site.pieces().stream()
                .filter(piece -> piece.history().equals(history) && site.isIntact(piece))
                .filter(piece -> !site.isWithdrawn(piece))
                .sorted(Comparator.comparingLong(StoredPiece::firstIndex)).toList();
    }

    /// The log indexes that can be restored from a snapshot and the entries after it.
    private static BitSet restorableIndexes(List<StoredPiece> pieces) {
        BitSet indexes = new BitSet();
        pieces.stream().filter(StoredPiece::isSnapshot)
                .forEach(snapshot -> indexes.set((int) snapshot.lastIndex()));
        for (StoredPiece log : pieces) {
            int from = indexes.nextSetBit((int) log.firstIndex() - 1);
            if (!log.isSnapshot() && 0 <= from && from <= log.lastIndex()) {
                indexes.set(from, (int) log.lastIndex() + 1);
            }
        }
        return indexes;
    }

    private void require(boolean holds, StoredPiece piece, String consequence) {
        site.world().invariants().require(holds, "retention", () -> piece.name()
                + " is deleted with the cutoff " + cutoffMs + ": " + consequence);
    }
}
