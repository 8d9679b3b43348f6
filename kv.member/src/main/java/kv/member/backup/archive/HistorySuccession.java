package kv.member.backup.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/// Orders backup histories by their recorded [HistoryLineage], which, unlike their ids and times,
/// does not depend on the clocks of the leaders. Immutable.
///
/// @param lineages by the id of the history
public record HistorySuccession(List<BackupHistory> histories,
        Map<String, HistoryLineage> lineages) {

    /// Reads a header of each history. Blocks.
    public static HistorySuccession read(BackupArchive archive, List<BackupHistory> histories)
            throws IOException {
        HistoryAncestry ancestry = new HistoryAncestry(archive, histories);
        Map<String, HistoryLineage> lineages = new HashMap<>();
        for (BackupHistory history : histories) {
            lineages.put(history.id(), ancestry.lineageOf(history));
        }
        return new HistorySuccession(histories, lineages);
    }

    /// The histories in the order of their ids, but each after its ancestors.
    public List<BackupHistory> oldestFirst() {
        Function<BackupHistory, List<String>> line =
                history -> selfAndAncestorIds(history, lineage -> true);
        return histories.stream()
                .sorted(Comparator.comparing(line.andThen(Collections::max))
                        .thenComparing(line.andThen(List::size))).toList();
    }

    /// Whether `later` is a child of `earlier` and took over all its entries. Then `earlier` has
    /// ended, whatever its times say. If it has further entries, its cluster may have run beside
    /// the new one, which only the clocks can tell.
    public boolean supersedes(BackupHistory later, BackupHistory earlier) {
        HistoryLineage lineage = lineages.get(later.id());
        // A deposed leader may store entries after its successor has looked for the end.
        long takenOver = lineage.kind() == HistoryLineage.Kind.GAP
                ? later.pieces().mapToLong(BackupPiece::lastIndex).min().orElseThrow()
                : lineage.parentIndex();
        return lineage.parentId().equals(earlier.id())
                && earlier.pieces().allMatch(piece -> piece.lastIndex() <= takenOver);
    }

    /// All histories of the cluster that has written the given history. A restore creates another
    /// cluster, whose members may have the same ids.
    public List<BackupHistory> ofSameCluster(BackupHistory history) {
        return histories.stream()
                .filter(other -> firstHistoryId(other).equals(firstHistoryId(history))).toList();
    }

    /// The id of the first known history of a cluster, which may have expired.
    private String firstHistoryId(BackupHistory history) {
        return selfAndAncestorIds(history,
                lineage -> lineage.kind() != HistoryLineage.Kind.RESTORED).getLast();
    }

    /// The ids of a history and of its ancestors, newest first.
    private List<String> selfAndAncestorIds(BackupHistory history,
            Predicate<HistoryLineage> followed) {
        List<String> line = new ArrayList<>(List.of(history.id()));
        HistoryLineage lineage = lineages.get(history.id());
        while (followed.test(lineage) && !lineage.parentId().isEmpty()
                && !line.contains(lineage.parentId())) {
            line.add(lineage.parentId());
            lineage = lineages.getOrDefault(lineage.parentId(), HistoryLineage.UNKNOWN);
        }
        return line;
    }
}
