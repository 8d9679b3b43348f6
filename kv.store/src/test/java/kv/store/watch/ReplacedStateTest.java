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

    @Test
    void aScanStillFindsThePreviousPair() {
        ColdDisk disk = new ColdDisk();
        WatchedStore cold = new WatchedStore(1 << 20, disk);
        cold.put("a", "1");
        cold.put("a", "2");
        cold.settle();
        cold.publish();
        disk.onRead = () -> cold.replaceBy(storeWithTwoChanges());
        cold.hub().open(client).create(1, TestClient.withPrev(TestClient.options("a", "", 3)));
        cold.run();
        assertEquals(1, disk.readRowCount);
        assertEquals(List.of("a@3<2"), client.events(1));
    }

    @Test
    void anEventLoopReadsItFromTheNewState() {
        WatchHub hub = world.hub();
        world.put("a", "1");
        hub.open(client).create(1, TestClient.withPrev(TestClient.all()));
        world.put("a", "2");
        EventBatch batch = world.store.watch().ring().find(3);
        KeyReads old = world.store.watch().reads();
        world.replaceBy(storeWithTwoChanges());

        hub.table().at(0).offer(new Selection(batch, new int[] {0}, null, 0, 1),
                new PrevValues(batch, old, null), new EncodedHeaders(hub::header, 0));
        world.run();
        assertEquals(List.of("a@3<2"), client.events(1));
    }

    private static WatchedStore storeWithTwoChanges() {
        WatchedStore other = new WatchedStore();
        other.put("a", "1");
        other.put("a", "2");
        other.settle();
        return other;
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
