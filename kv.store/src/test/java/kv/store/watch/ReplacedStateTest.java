package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kv.store.range.KeyReads;
import kv.store.watch.event.EventBatch;
import kv.store.watch.event.PrevValues;
import kv.store.watch.event.Selection;
import org.junit.jupiter.api.Test;

/// A snapshot replaces the state while previous key-value pairs are read from it.
class ReplacedStateTest {

    private final WatchedStore world = new WatchedStore();
    private final TestClient client = new TestClient();

    /// Offers the second change of a key to a watcher with `prev_kv`.
    ///
    /// @param pinned whether the pairs are read as by a scan, which has a pin and may wait
    private void offerFromTheOldState(boolean pinned) {
        WatchHub hub = world.hub();
        world.put("a", "1");
        hub.open(client).create(1, TestClient.withPrev(TestClient.all()));
        world.put("a", "2");
        EventBatch batch = world.store.watch().ring().find(3);
        KeyReads old = world.store.watch().reads();
        WatchedStore other = new WatchedStore();
        other.put("a", "1");
        other.put("a", "2");
        other.settle();
        world.replaceBy(other);

        hub.table().at(0).offer(new Selection(batch, new int[] {0}, null, 0, 1),
                new PrevValues(batch, old, pinned), new EncodedHeaders(hub::header, 0));
    }

    @Test
    void aScanStillFindsThePreviousPair() {
        offerFromTheOldState(true);
        assertEquals(List.of("a@3<2"), client.events(1));
    }

    @Test
    void anEventLoopReadsItFromTheNewState() {
        offerFromTheOldState(false);
        world.run();
        assertEquals(List.of("a@3<2"), client.events(1));
    }
}
