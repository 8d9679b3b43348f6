package kv.member.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HistorySuccessionTest {

    private final Map<String, HistoryLineage> lineages = new HashMap<>();
    private final List<BackupHistory> histories = new ArrayList<>();
    private final HistorySuccession succession = new HistorySuccession(histories, lineages);

    /// Adds a history that follows entry 10 of its parent, and has one snapshot.
    private BackupHistory add(String id, HistoryLineage.Kind kind, String parent, long index) {
        lineages.put(id, new HistoryLineage(kind, parent, 10, 0));
        histories.add(new BackupHistory(id,
                List.of(BackupPiece.snapshot(id, new BackupMoment(index, 1, 0), 0)),
                List.of(), Set.of()));
        return histories.getLast();
    }

    private static String ids(List<BackupHistory> some) {
        return some.stream().map(BackupHistory::id).collect(Collectors.joining());
    }

    @Test
    void aHistoryComesAfterItsPredecessorsAndOtherwiseInTheOrderOfIds() {
        add("a", HistoryLineage.Kind.RESTORED, "b", 1);
        add("b", HistoryLineage.Kind.GAP, "d", 1);
        add("c", HistoryLineage.Kind.FOUNDED, "", 1);
        add("d", HistoryLineage.Kind.FOUNDED, "", 1);
        add("e", HistoryLineage.Kind.UNKNOWN, "", 1);
        assertEquals("cdbae", ids(succession.oldestFirst()));
    }

    @Test
    void aClusterGoesOnThroughGapsAndForcedStartsButNotThroughRestores() {
        BackupHistory own = add("a", HistoryLineage.Kind.GAP, "expired", 1);
        add("b", HistoryLineage.Kind.GAP, "expired", 1);
        add("c", HistoryLineage.Kind.FORCED, "a", 1);
        add("d", HistoryLineage.Kind.RESTORED, "a", 1);
        BackupHistory founded = add("e", HistoryLineage.Kind.FOUNDED, "", 1);
        add("f", HistoryLineage.Kind.FOUNDED, "", 1);
        assertEquals("abc", ids(succession.ofSameCluster(own)));
        assertEquals("e", ids(succession.ofSameCluster(founded)));
    }

    @Test
    void aCircleOfParentsEnds() {
        add("a", HistoryLineage.Kind.GAP, "b", 1);
        add("b", HistoryLineage.Kind.GAP, "a", 1);
        assertEquals("ab", ids(succession.oldestFirst()));
    }

    @Test
    void onlyTheSameClusterTakesOverEntriesThatArriveLate() {
        BackupHistory earlier = add("a", HistoryLineage.Kind.FOUNDED, "", 12);
        assertTrue(succession.supersedes(add("b", HistoryLineage.Kind.GAP, "a", 12), earlier));
        assertFalse(succession.supersedes(add("c", HistoryLineage.Kind.GAP, "a", 11), earlier));
        assertFalse(
                succession.supersedes(add("d", HistoryLineage.Kind.RESTORED, "a", 12), earlier));
        assertFalse(succession.supersedes(add("e", HistoryLineage.Kind.GAP, "other", 12), earlier));
    }
}
