package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.List;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.MvccOptions;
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

    /// The event loop must not wait for the new state. It pins that one as soon as it is there,
    /// even if its revision is the same.
    @Test
    void aWatcherIsCreatedWhileTheNewKeysAreLoaded() {
        WatchedStore full = new WatchedStore(MvccOptions.defaults(
                new MemberMemory(new MemoryPlan(1 << 28, 1 << 14, 1))).withWatchRingBytes(1 << 20),
                new HeapEngine(HeapState.EMPTY));
        full.put("a", "1");
        world.put("a", "1");
        world.settle();
        WatchStream stream = full.hub().open(client);
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> full.replaceBy(
                world, () -> stream.create(1, TestClient.withPrev(TestClient.all()))));
        full.run();
        full.put("a", "2");
        full.compact(3);
        full.settle();
        full.run();
        assertEquals(List.of("a@3<2"), client.events(1));
    }
}
