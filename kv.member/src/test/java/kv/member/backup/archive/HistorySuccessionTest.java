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

    private final Map<String, Lineage> lineages = new HashMap<>();
    private final List<History> histories = new ArrayList<>();
    private final HistorySuccession succession = new HistorySuccession(histories, lineages);

    /// Adds a history that follows entry 10 of its parent, and has one snapshot.
    private History add(String id, Lineage.Kind kind, String parent, long index) {
        lineages.put(id, new Lineage(kind, parent, 10, 0));
        histories.add(new History(id, List.of(Piece.snapshot(id, new Moment(index, 1, 0), 0)),
                List.of(), Set.of()));
        return histories.getLast();
    }

    private static String ids(List<History> some) {
        return some.stream().map(History::id).collect(Collectors.joining());
    }

    @Test
    void aHistoryComesAfterItsPredecessorsAndOtherwiseInTheOrderOfIds() {
        add("a", Lineage.Kind.RESTORED, "b", 1);
        add("b", Lineage.Kind.GAP, "d", 1);
        add("c", Lineage.Kind.FOUNDED, "", 1);
        add("d", Lineage.Kind.FOUNDED, "", 1);
        add("e", Lineage.Kind.UNKNOWN, "", 1);
        assertEquals("cdbae", ids(succession.oldestFirst()));
    }

    @Test
    void aClusterGoesOnThroughGapsAndForcedStartsButNotThroughRestores() {
        History own = add("a", Lineage.Kind.GAP, "expired", 1);
        add("b", Lineage.Kind.GAP, "expired", 1);
        add("c", Lineage.Kind.FORCED, "a", 1);
        add("d", Lineage.Kind.RESTORED, "a", 1);
        History founded = add("e", Lineage.Kind.FOUNDED, "", 1);
        add("f", Lineage.Kind.FOUNDED, "", 1);
        assertEquals("abc", ids(succession.ofSameCluster(own)));
        assertEquals("e", ids(succession.ofSameCluster(founded)));
    }

    @Test
    void aCircleOfParentsEnds() {
        add("a", Lineage.Kind.GAP, "b", 1);
        add("b", Lineage.Kind.GAP, "a", 1);
        assertEquals("ab", ids(succession.oldestFirst()));
    }

    @Test
    void onlyTheSameClusterTakesOverEntriesThatArriveLate() {
        History earlier = add("a", Lineage.Kind.FOUNDED, "", 12);
        assertTrue(succession.supersedes(add("b", Lineage.Kind.GAP, "a", 12), earlier));
        assertFalse(succession.supersedes(add("c", Lineage.Kind.GAP, "a", 11), earlier));
        assertFalse(succession.supersedes(add("d", Lineage.Kind.RESTORED, "a", 12), earlier));
        assertFalse(succession.supersedes(add("e", Lineage.Kind.GAP, "other", 12), earlier));
    }
}
