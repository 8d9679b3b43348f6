package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import kv.api.spi.storage.Table;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The tombstones of the compact revision are in the engine, but not in the index.
class CompactedDeletionTest {

    private final HeapEngine engine = new HeapEngine(HeapState.EMPTY);

    @ParameterizedTest(name = "restarted: {0}")
    @ValueSource(booleans = {false, true})
    void isWatchedUntilTheNextCompactionRemovesIt(boolean restarted) {
        WatchedStore world = new WatchedStore(1 << 20, engine);
        world.put("a", "1");
        world.put("b", "1");
        world.delete("a", "c");
        world.compact(4);
        world.settle();
        if (restarted) {
            world = new WatchedStore(1 << 20, engine);
        }
        assertEquals(List.of(4L, 4L), storedRevisions());
        assertEquals(0, world.store.view().keyCount());

        TestClient client = new TestClient();
        world.hub().open(client).create(1, TestClient.options("a", "c", 4));
        world.put("a", "2");
        world.run();
        assertEquals(List.of("-a@4", "-b@4", "a@5"), client.events(1));

        world.compact(5);
        world.settle();
        assertEquals(List.of(5L), storedRevisions());
    }

    private List<Long> storedRevisions() {
        List<Long> revisions = new ArrayList<>();
        engine.scan(Table.KEY, new byte[0], null,
                (key, value) -> revisions.add(RevisionKey.main(key)));
        return revisions;
    }
}
