package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.WatchResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A synced watcher needs previous key-value pairs that are not in memory.
class PrevsOnDiskTest {

    private static final WatchOptions WITH_PREV = TestClient.withPrev(TestClient.all());

    private final ColdDisk disk = new ColdDisk();
    private final WatchedStore world = new WatchedStore(1 << 20, disk);
    private final WatchCounts counts = world.store.watch().counts();
    private final WatchHub hub = world.hub();
    private final TestClient client = new TestClient();
    private final WatchStream stream = hub.open(client);

    @BeforeEach
    void storeTwoKeys() {
        world.put("a", "old a");
        world.put("b", "old b");
        moveToDisk();
    }

    @Test
    void allEventLoopsShareOneReadAndNoWatcherFallsBehind() {
        TestClient other = new TestClient();
        stream.create(1, WITH_PREV);
        world.hub().open(other).create(1, WITH_PREV);
        world.put("a", "new");
        world.put("b", "new");
        runLoops();
        assertEquals(0, disk.readRowCount, "event loops do not read");
        assertEquals(0, counts.slowWatchers());

        runLiveReads();
        assertEquals(List.of("a@4<2", "b@5<3"), client.events(1));
        assertEquals(client.received, other.received);
        assertEquals("old b", client.last().getEvents(0).getPrevKv().getValue().toStringUtf8());
        assertEquals(List.of(2, 1), List.of(disk.readRowCount, disk.batchCount));
        assertTrue(world.readTasks.isEmpty(), "no scan");
    }

    @Test
    void laterEventsAndProgressWaitForTheReadButOtherStreamsDoNot() {
        TestClient other = new TestClient();
        hub.open(other).create(1, TestClient.all());
        stream.create(1, WITH_PREV);
        client.received.clear();
        world.put("a", "new");
        world.put("c", "new");
        stream.progress();
        world.put("b", "new");
        runLoops();
        assertEquals(List.of(), client.received);
        assertEquals(List.of("a@4", "c@5", "b@6"), other.events(1));

        runLiveReads();
        assertEquals(List.of("1 at 4", "1 at 5", "-1 at 5", "1 at 6"), responses());
    }

    @Test
    void catchUpsOfOtherClientsDoNotDelayTheWatcher() {
        stream.create(1, WITH_PREV);
        world.put("a", "new");
        runLiveReads();
        hub.open(new TestClient()).create(1, TestClient.withPrev(TestClient.options("a", "", 4)));
        hub.open(new TestClient()).create(1, TestClient.options("a", "", 2));
        world.put("b", "new");
        runLiveReads();
        assertEquals(2, world.readTasks.size(), "a catch-up from the ring and a scan still wait");
        assertEquals(List.of("a@4<2", "b@5<3"), client.events(1));
    }

    @Test
    void aCompactionWaitsForTheReadAndIsReportedAfterTheEvent() {
        stream.create(1, new WatchOptions(
                TestClient.options("a", "", 0).interval(), 0, true, true, true, true, false, true));
        client.received.clear();
        world.put("a", "new");
        world.put("c", "new");
        world.compact(5);
        runLoops();
        world.put("a", "newer");
        runLoops();
        world.settle();
        assertFalse(world.store.compactions().isDone());

        runLiveReads();
        world.settle();
        assertEquals(List.of("a@4<2", "a@6<4"), client.events(1));
        assertEquals(List.of("1 at 4", "1 at 5", "1 at 6"), responses());
        assertTrue(world.store.compactions().isDone());
    }

    @Test
    void aSlowDiskDoesNotMakeTheClientASlowClient() {
        stream.create(1, WITH_PREV);
        world.put("a", "new");
        runLoops();
        Runnable read = world.liveReadTasks.remove();
        world.pass(5_000);
        assertEquals(1, counts.pendingEvents());
        read.run();
        runLoops();
        assertEquals(List.of("a@4<2"), client.events(1));
    }

    @Test
    void aHangingDiskFillsNoMoreThanTheMemoryForQueues() {
        IntStream.range(0, 20).forEach(n -> world.put("k" + n, "x".repeat(100_000)));
        moveToDisk();
        stream.create(1, WITH_PREV);
        IntStream.range(0, 20).forEach(n -> world.put("k" + n, "small"));
        runLoops();
        assertEquals(10, counts.pendingEvents());
        assertTrue(counts.waitingBytes() <= WatchedStore.LIMITS.waitingBytes());

        world.run();
        assertEquals(IntStream.range(0, 20).mapToObj(n -> "k" + n + "@" + (24 + n) + "<" + (4 + n))
                .toList(), client.events(1));
        assertEquals(0, counts.slowWatchers() + counts.waitingBytes());
    }

    @Test
    void aStreamThatCanNeitherSendNorQueueDoesNotCatchUp() {
        stream.create(1, TestClient.withPrev(TestClient.options("a", "d", 0)));
        world.put("a", "new");
        fillQueuesWithSlowClients();
        world.put("c", "new");
        for (int turn = 0; turn < 100 && !world.loopTasks.isEmpty(); turn++) {
            world.loopTasks.remove().run();
        }
        assertTrue(world.loopTasks.isEmpty(), "the event loop rests until the read ends");

        runLiveReads();
        assertEquals(List.of("a@4<2", "c@6"), client.events(1));
    }

    @Test
    void aLargeDeletionIsLeftToAScan() {
        IntStream.range(0, 1_025).forEach(n -> world.put("k" + n, "v"));
        moveToDisk();
        stream.create(1, WITH_PREV);
        world.delete("k", "l");
        runLoops();
        assertTrue(world.liveReadTasks.isEmpty());
        world.run();
        assertEquals(1_025, client.events(1).stream().filter(event -> event.contains("<")).count());
    }

    @Test
    void aFailedReadEndsTheStreamBeforeAnyLaterEvent() {
        stream.create(1, WITH_PREV);
        world.put("a", "new");
        world.put("c", "new");
        disk.onRead = () -> {
            throw new ArithmeticException("a fault");
        };
        assertThrows(ArithmeticException.class, this::runLiveReads);
        world.run();
        assertEquals(List.of(), client.events(1));
        assertEquals(StatusCode.UNAVAILABLE, client.failure.status());
        assertTrue(world.store.watch().reads().pins().unused());
    }

    private void fillQueuesWithSlowClients() {
        for (int n = 0; n < 4; n++) {
            TestClient slow = new TestClient();
            hub.open(slow).create(1, TestClient.options("x", "", 0));
            slow.listen(0);
        }
        world.put("x", "x".repeat((int) WatchedStore.LIMITS.waitingBytes() / 4));
        runLoops();
    }

    private List<String> responses() {
        return client.received.stream().map((WatchResponse response) ->
                response.getWatchId() + " at " + response.getHeader().getRevision()).toList();
    }

    private void moveToDisk() {
        world.settle();
        world.publish();
    }

    private void runLoops() {
        while (!world.loopTasks.isEmpty()) {
            world.loopTasks.remove().run();
        }
    }

    private void runLiveReads() {
        runLoops();
        while (!world.liveReadTasks.isEmpty()) {
            world.liveReadTasks.remove().run();
            runLoops();
        }
    }
}
