package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.pb.etcdserverpb.WatchResponse;
import org.junit.jupiter.api.Test;

class ProgressReportsTest {

    private final WatchedStore world = new WatchedStore();
    private final WatchHub hub = world.hub();
    private final TestClient client = new TestClient();
    private final WatchStream stream = hub.open(client);

    private static WatchOptions withProgress(String key, long start) {
        return new WatchOptions(TestClient.options(key, "", 0).interval(), start,
                true, true, false, true, false);
    }

    private void writeAndCompact() {
        world.put("other", "value");
        world.compact(world.revision());
        world.run();
    }

    /// The events, such as `a@2`, and the progress notifications, such as `3`.
    private List<String> received() {
        List<String> texts = new ArrayList<>();
        for (WatchResponse response : client.received) {
            response.getEventsList().forEach(event -> texts.add(TestClient.text(event)));
            if (Outgoing.control(response).progress() && response.getEventsCount() == 0) {
                texts.add(Long.toString(response.getHeader().getRevision()));
            }
        }
        return texts;
    }

    @Test
    void reportsAtEachCompactionAfterEarlierEvents() {
        stream.create(7, withProgress("a", 0));
        world.put("a", "value");
        writeAndCompact();
        world.put("other", "without a compaction");
        world.run();
        writeAndCompact();
        assertEquals(List.of("a@2", "3", "5"), received());
        assertEquals(7, client.last().getWatchId());
    }

    @Test
    void coversTheCompactionIfTheEventLoopIsManyTurnsBehind() {
        stream.create(0, withProgress("a", 0));
        for (int count = 0; count < 300; count++) {
            world.put("other", "value");
        }
        writeAndCompact();
        assertEquals(List.of("302"), received());
    }

    @Test
    void skipsWatchersThatDidNotAskOrStartInTheFuture() {
        stream.create(0, TestClient.options("a", "", 0));
        stream.create(0, withProgress("a", 100));
        writeAndCompact();
        assertEquals(List.of(), received());
    }

    @Test
    void repeatsNoRevisionThatTheClientKnows() {
        stream.create(0, withProgress("a", 0));
        stream.create(0, withProgress("other", 0));
        writeAndCompact();
        world.store.watch().onStopping();
        world.run();
        assertEquals(List.of("other@2", "2"), received());
    }

    @Test
    void reportsTheRevisionOfAFilteredEvent() {
        stream.create(0, new WatchOptions(
                TestClient.all().interval(), 0, false, true, false, true, false));
        writeAndCompact();
        assertEquals(List.of("2"), received());
    }

    @Test
    void waitsForACatchUp() {
        world.put("a", "value");
        stream.create(0, withProgress("a", 1));
        writeAndCompact();
        assertEquals(List.of("a@2", "3"), received());
    }

    @Test
    void reportsACompactionThatArrivesInASnapshot() {
        stream.create(0, withProgress("a", 0));
        var leader = new WatchedStore();
        leader.put("other", "value");
        leader.compact(2);
        leader.settle();
        world.replaceBy(leader);
        world.run();
        assertEquals(List.of("2"), received());
    }

    @Test
    void aSlowClientDelaysNothingAndGetsOneReportLater() {
        stream.create(0, withProgress("a", 0));
        client.listen(0);
        writeAndCompact();
        writeAndCompact();
        CompletableFuture<Void> reported = world.store.watch().onStopping();
        world.run();
        assertTrue(reported.isDone());
        assertFalse(world.store.watch().needsHistoryBelow(3));
        assertFalse(stream.isWaiting());

        client.listen(Integer.MAX_VALUE);
        world.run();
        assertEquals(List.of("3"), received());
    }

    @Test
    void doesNotOvertakeEventsThatWereDroppedForASlowClient() {
        stream.create(0, withProgress("a", 0));
        client.listen(0);
        world.put("a", "value");
        world.put("other", "value");
        world.compact(2);
        world.run();
        world.pass(1_000);
        client.listen(Integer.MAX_VALUE);
        world.run();
        assertEquals(List.of("a@2", "3"), received());
    }

    @Test
    void reachesAllOfManyWatchersAfterTheNextOneWasCanceled() {
        for (int id = 1; id <= 3_000; id++) {
            stream.create(id, withProgress("a", 0));
        }
        client.listen(10);
        writeAndCompact();
        stream.cancel(11);
        client.listen(Integer.MAX_VALUE);
        world.run();
        assertEquals(2_999, received().size());
    }

    @Test
    void theStopWaitsUntilTheEventLoopHasReported() {
        stream.create(0, withProgress("a", 0));
        stream.create(5, withProgress("a", 0));
        stream.cancel(5);
        CompletableFuture<List<String>> atTheStop =
                world.store.watch().onStopping().thenApply(done -> received());
        world.put("a", "value");
        world.put("other", "value");
        world.run();
        assertEquals(List.of("a@2", "3"), atTheStop.getNow(null));
    }
}
