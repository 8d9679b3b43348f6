package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;

/// Readers use a published tree while the writer appends to its leaf. They see exactly the keys of
/// their revision.
@Scenario(schedules = 600, switchesAtArrays = true)
@PlantedBug(name = "shows a version before it is written", in = "kv.store.index.Leaf",
        replace = "end = Versions.write(bytes, at, version, newest(slot)); setNewest(slot, at);",
        with = "int previous = newest(slot); setNewest(slot, at);"
                + " end = Versions.write(bytes, at, version, previous);")
public final class IndexScenario implements Runnable {

    private static final long PUBLISHED = 3;

    private final KeyIndex index = new KeyIndex();

    @Override
    public void run() {
        index.add(new Hit(key('b'), 2, 0, 1, 2, 0));
        index.add(new Hit(key('d'), 3, 0, 1, 3, 0));
        IndexRoot tree = index.publish();

        Threads.concurrently(this::write, () -> find(tree), () -> list(tree));
    }

    /// An update, a new key out of order, and a deletion.
    private void write() {
        index.add(new Hit(key('b'), 4, 0, 2, 2, 0));
        index.add(new Hit(key('c'), 5, 0, 1, 5, 0));
        index.add(new Hit(key('d'), 6, 0, 0, 0, 0));
        index.publish();
    }

    private static void find(IndexRoot tree) {
        assertEquals(2, tree.find(key('b'), PUBLISHED).main());
        assertNull(tree.find(key('c'), PUBLISHED));
        assertEquals(3, tree.find(key('d'), PUBLISHED).main());
        assertEquals(1, tree.count(key('c'), key('e'), PUBLISHED));
    }

    private static void list(IndexRoot tree) {
        List<Long> revisions = new ArrayList<>();
        IndexCursor cursor = tree.cursor(key('a'), null);
        while (cursor.next()) {
            if (cursor.existsAt(PUBLISHED)) {
                revisions.add(cursor.at(PUBLISHED).main());
            }
        }
        assertEquals(List.of(2L, 3L), revisions);
    }

    private static byte[] key(char letter) {
        return new byte[] {(byte) letter};
    }
}
