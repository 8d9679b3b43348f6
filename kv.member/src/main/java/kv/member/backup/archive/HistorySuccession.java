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

/// Orders backup histories by their recorded [Lineage], which, unlike their ids and times, does not
/// depend on the clocks of the leaders. Immutable.
///
/// @param lineages by the id of the history
public record HistorySuccession(List<History> histories, Map<String, Lineage> lineages) {

    /// Reads a header of each history. Blocks.
    public static HistorySuccession read(Archive archive, List<History> histories)
            throws IOException {
        Ancestry ancestry = new Ancestry(archive, histories);
        Map<String, Lineage> lineages = new HashMap<>();
        for (History history : histories) {
            lineages.put(history.id(), ancestry.of(history));
        }
        return new HistorySuccession(histories, lineages);
    }

    /// The histories in the order of their ids, but each after its ancestors.
    public List<History> oldestFirst() {
        Function<History, List<String>> line = history -> line(history, _ -> true);
        return histories.stream()
                .sorted(Comparator.comparing(line.andThen(Collections::max))
                        .thenComparing(line.andThen(List::size))).toList();
    }

    /// Whether `later` is a child of `earlier` and took over all its entries. Then `earlier` has
    /// ended, whatever its times say. If it has further entries, its cluster may have run beside
    /// the new one, which only the clocks can tell.
    public boolean supersedes(History later, History earlier) {
        Lineage lineage = lineages.get(later.id());
        // A deposed leader may store entries after its successor has looked for the end.
        long takenOver = lineage.kind() == Lineage.Kind.GAP
                ? later.pieces().mapToLong(Piece::last).min().orElseThrow() : lineage.index();
        return lineage.parent().equals(earlier.id())
                && earlier.pieces().allMatch(piece -> piece.last() <= takenOver);
    }

    /// All histories of the cluster that has written the given history. A restore creates another
    /// cluster, whose members may have the same ids.
    public List<History> ofSameCluster(History history) {
        return histories.stream().filter(other -> first(other).equals(first(history))).toList();
    }

    /// The id of the first known history of a cluster, which may have expired.
    private String first(History history) {
        return line(history, lineage -> lineage.kind() != Lineage.Kind.RESTORED).getLast();
    }

    /// The ids of a history and of its ancestors, newest first.
    private List<String> line(History history, Predicate<Lineage> followed) {
        List<String> line = new ArrayList<>(List.of(history.id()));
        Lineage lineage = lineages.get(history.id());
        while (followed.test(lineage) && !lineage.parent().isEmpty()
                && !line.contains(lineage.parent())) {
            line.add(lineage.parent());
            lineage = lineages.getOrDefault(lineage.parent(), Lineage.UNKNOWN);
        }
        return line;
    }
}
