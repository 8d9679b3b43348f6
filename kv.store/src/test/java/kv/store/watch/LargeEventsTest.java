package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.store.watch.event.EventFilter;
import kv.store.watch.event.HistoryScan;
import kv.store.watch.event.KeySet;
import org.junit.jupiter.api.Test;

/// Watches keys with large events or large previous values.
class LargeEventsTest {

    private final WatchedStore world = new WatchedStore();
    private final TestClient client = new TestClient();
    private final WatchStream stream = world.hub().open(client);

    private void putKeys(int count, int valueBytes) {
        IntStream.range(0, count).forEach(n -> world.put("k" + n, "x".repeat(valueBytes)));
    }

    @Test
    void aScanCountsPreviousPairsInTheSizeOfItsBatch() {
        putKeys(20, 1 << 20);
        IntStream.range(0, 20).forEach(n -> world.delete("k" + n, ""));
        world.settle();
        KeySet all = KeySet.of(List.of(TestClient.all().interval()));
        HistoryScan.Found found = assertInstanceOf(HistoryScan.Found.class, new HistoryScan(
                world.store.watch().reads(), new EventFilter(all, all, true, true), 22,
                1L << 30).run(Long.MAX_VALUE));
        assertEquals(22, found.batch().firstRevision());
        assertEquals(29, found.batch().lastRevision(), "8 MB of pairs");
        assertEquals(8, found.batch().size());
    }

    @Test
    void aWatcherGetsAllEventsOfManyPasses() {
        putKeys(20, 500_000);
        IntStream.range(0, 20).forEach(n -> world.delete("k" + n, ""));
        world.settle();
        stream.create(0, TestClient.withPrev(TestClient.options("k", "l", 22)));
        world.run();
        assertEquals(IntStream.range(0, 20).mapToObj(
                n -> "-k" + n + "@" + (22 + n) + "<" + (2 + n)).toList(), client.events(0));
    }

    @Test
    void largeResponsesAreSplitBetweenRevisions() {
        stream.create(1, TestClient.withPrev(TestClient.all()));
        putKeys(4, 800);
        world.run();
        client.received.clear();
        IntStream.range(0, 4).forEach(n ->
                world.apply(txn -> txn.deleteRange(WatchedStore.delete("k" + n))));
        world.publish();
        world.run();
        stream.create(2, TestClient.withPrev(TestClient.options("k", "l", 6)));
        world.run();
        for (long id = 1; id <= 2; id++) {
            long watcher = id;
            List<WatchResponse> responses = client.received.stream().filter(response ->
                    response.getWatchId() == watcher && !response.getCreated()).toList();
            assertEquals(List.of(2, 2), responses.stream().map(WatchResponse::getEventsCount)
                    .toList());
            responses.forEach(response -> assertTrue(response.getSerializedSize() < 2000));
        }
        assertEquals(List.of(7L, 9L), client.received.stream().limit(2)
                .map(response -> response.getHeader().getRevision()).toList(), "live");
    }

    @Test
    void aSingleRevisionIsNotSplit() {
        stream.create(1, TestClient.withPrev(TestClient.all()));
        putKeys(5, 900);
        world.run();
        client.received.clear();
        world.delete("k", "l");
        world.run();
        assertEquals(1, client.received.size());
        assertEquals(5, client.received.getFirst().getEventsCount());
    }

    @Test
    void aWatcherIsCanceledIfARevisionExceedsTheMemoryLimit() {
        putKeys(4, 400_000);
        world.delete("k", "l");
        world.put("k1", "after");
        world.settle();
        stream.create(1, TestClient.withPrev(TestClient.options("k", "l", 6)));
        world.run();
        assertEquals(List.of(), client.events(1));
        assertTrue(client.last().getCanceled());
        assertEquals("kvd: the events of revision 6 need more than 1 MiB; watch fewer keys, or"
                + " watch without previous key-value pairs", client.last().getCancelReason());
        assertEquals(7, client.last().getHeader().getRevision());
        assertTrue(world.loopTasks.isEmpty());
    }

    @Test
    void previousPairsBeforeATooLargeRevisionAreReadBeforeACompactionRemovesThem() {
        putKeys(1, 100_000);
        world.put("k0", "new");
        world.apply(txn -> IntStream.range(1, 4).forEach(n ->
                txn.put(WatchedStore.put("k" + n, "x".repeat(400_000), 0))));
        world.settle();
        stream.create(1, TestClient.withPrev(TestClient.options("k", "l", 3)));
        while (world.readTasks.isEmpty()) {
            world.loopTasks.remove().run();
        }
        world.readTasks.remove().run();
        world.compact(4);
        world.settle();
        world.run();
        assertEquals(List.of("k0@3<2"), client.events(1));
        assertTrue(client.last().getCanceled());
    }

    @Test
    void aQueuedResponseWithFewEventsOfALargeBatchStaysComplete() {
        putKeys(4, 10_000);
        TestClient slow = new TestClient();
        world.hub().open(slow).create(0, TestClient.withPrev(TestClient.options("k1", "k3", 0)));
        world.run();
        slow.listen(0);
        world.apply(txn -> IntStream.range(0, 4).forEach(n ->
                txn.put(WatchedStore.put("k" + n, n == 0 ? "x".repeat(200_000) : "new", 0))));
        world.publish();
        world.run();
        assertEquals(List.of(), slow.events(0));
        slow.listen(Integer.MAX_VALUE);
        assertEquals(List.of("k1@6<3", "k2@6<4"), slow.events(0));
    }

    @Test
    void watchersThatTogetherWantTooMuchAreServedOneByOne() {
        putKeys(4, 400_000);
        world.delete("k", "l");
        world.settle();
        IntStream.range(0, 4).forEach(n -> stream.create(
                1 + n, TestClient.withPrev(TestClient.options("k" + n, "", 6))));
        world.run();
        IntStream.range(0, 4).forEach(n -> assertEquals(
                List.of("-k" + n + "@6<" + (2 + n)), client.events(1 + n)));
    }

    @Test
    void filteredDeletionsUseNoMemory() {
        putKeys(4, 400_000);
        world.delete("k", "l");
        world.put("k1", "after");
        world.settle();
        WatchOptions all = TestClient.options("k", "l", 6);
        stream.create(1, new WatchOptions(all.interval(), 6, true, false, true, false, false));
        world.run();
        assertEquals(List.of("k1@7"), client.events(1));
    }

    @Test
    void clientsThatAreNotReadyShareTheMemoryForResponses() {
        WatchHub hub = world.hub();
        List<TestClient> silent = IntStream.range(0, 40).mapToObj(n -> {
            TestClient other = new TestClient();
            hub.open(other).create(0, TestClient.all());
            other.listen(0);
            return other;
        }).toList();
        stream.create(0, TestClient.all());
        putKeys(4, 100_000);
        world.run();
        assertEquals(4, client.events(0).size());
        long waiting = world.store.watch().counts().waitingBytes();
        assertTrue(waiting < (1 << 20) + 500_000, waiting + " bytes wait");
        silent.forEach(other -> other.listen(Integer.MAX_VALUE));
        world.run();
        silent.forEach(other -> assertEquals(client.events(0), other.events(0)));
        assertEquals(0, world.store.watch().counts().waitingBytes());
    }
}
