package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.spi.memory.MemoryBudget;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.engine.CompactionTimes;
import kv.store.mvcc.MvccOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a compaction that happens while a watcher of the key `mine` has fallen behind.
class WatchHistoryHoldsTest {

    private static final WatchOptions MINE =
            TestClient.withPrev(TestClient.options("mine", "", 0));
    private static final int RESPONSES_BYTES = 1 << 20;

    private final Times times = new Times();
    private final WatchedStore world = new WatchedStore(MvccOptions.defaults()
            .withBatchBytes(1 << 10).withWatchRingBytes(1).withCompactionTimes(times),
            new HeapEngine(HeapState.EMPTY));
    private final MemoryBudget responses = new MemoryBudget(RESPONSES_BYTES);
    private final TestClient client = new TestClient();
    private boolean limited;
    private final WatchStream stream = world.hub(new WatchLimits(1 << 20, 100, 1 << 20, 1,
            Long.MAX_VALUE / 2, new WatcherMemory(1 << 20), responses))
            .open(client, () -> !limited, "", () -> ReadRights.UNRESTRICTED);

    /// Stores revisions 2 and 3, and creates the watcher.
    private void watch() {
        world.apply(txn -> {
            for (int i = 0; i < 200; i++) {
                txn.put(WatchedStore.put("k" + i, "v", 0));
            }
        });
        world.put("mine", "old");
        stream.create(1, MINE);
    }

    /// Revision 4 is stored in parts. The watcher's event is at 5, and the compaction at 6. The hub
    /// learns of all that, but no scan runs.
    private void deleteAndCompact() {
        watch();
        world.delete("k", "l");
        world.put("mine", "new");
        world.put("mine", "newest");
        world.compact(6);
        while (!world.loopTasks.isEmpty()) {
            world.loopTasks.poll().run();
        }
        world.settle();
    }

    private boolean isHistoryRemoved() {
        world.settle();
        return world.store.compactions().isDone();
    }

    @Test
    void theRemovalWaitsForAWatcherBehindARevisionInParts() {
        deleteAndCompact();
        assertFalse(isHistoryRemoved());
        world.run();
        assertEquals(List.of("mine@5<3", "mine@6<5"), client.events(1));
        assertTrue(isHistoryRemoved());
    }

    @Test
    void readsAndNewWatchersAreRefusedMeanwhile() {
        deleteAndCompact();
        assertThrows(KvException.class, () -> world.store.view().range(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("mine")).setRevision(5).build()));
        stream.create(2, TestClient.options("mine", "", 5));
        world.loopTasks.poll().run();
        assertEquals(2, client.last().getWatchId());
        assertEquals(6, client.last().getCompactRevision());
        assertFalse(isHistoryRemoved());
    }

    @Test
    void theRemovalWaitsForAHubThatHasNotSeenTheRevisionsYet() {
        stream.create(1, TestClient.options("mine", "", 0));
        List.of("1", "2", "3").forEach(value -> world.put("mine", value));
        world.compact(4);
        assertFalse(isHistoryRemoved());
        world.run();
        assertEquals(List.of("mine@2", "mine@3", "mine@4"), client.events(1));
        assertTrue(isHistoryRemoved());
    }

    @Test
    void aWaitForTheMemoryOfAResponseIsNotTheClientsDelay() {
        watch();
        assertTrue(responses.tryTake(RESPONSES_BYTES));
        for (int i = 0; i < 30; i++) {
            world.put("mine", i < 3 ? "v".repeat(100_000) : "v");
            world.pass(100);
        }
        world.compact(world.revision());
        assertFalse(isHistoryRemoved());
        responses.release(RESPONSES_BYTES);
        world.run();
        assertEquals(30, client.events(1).size());
        assertTrue(isHistoryRemoved());
    }

    @ParameterizedTest(name = "hurries: {0}")
    @ValueSource(booleans = {false, true})
    void theWaitEndsAfterAMinuteOrWhenTheCompactionHurries(boolean hurries) {
        deleteAndCompact();
        times.nowNs = TimeUnit.SECONDS.toNanos(59);
        assertFalse(isHistoryRemoved());
        if (hurries) {
            world.store.hurryCompactionsWhile(() -> true);
        } else {
            times.nowNs = TimeUnit.SECONDS.toNanos(60);
        }
        assertTrue(isHistoryRemoved());
        world.run();
        assertEquals(6, client.last().getCompactRevision());
    }

    @Test
    void aClientThatReadsSteadilyButSlowlyHoldsHistoryForASecond() {
        for (int i = 0; i < 100; i++) {
            world.put("mine", "v".repeat(100_000));
        }
        client.listen(1);
        stream.create(1, TestClient.options("mine", "", 2));
        world.compact(world.revision());
        for (int i = 0; i < 10; i++) {
            assertFalse(isHistoryRemoved());
            client.listen(1);
            world.run();
            world.pass(100);
        }
        assertTrue(isHistoryRemoved());
    }

    @Test
    void aLimitedClientGetsItsEventsLater() {
        watch();
        limited = true;
        world.put("mine", "new");
        world.run();
        assertEquals(List.of(), client.events(1));
        limited = false;
        client.listen(Integer.MAX_VALUE);
        world.run();
        assertEquals(List.of("mine@4<3"), client.events(1));
    }

    @Test
    void aLimitedClientHoldsHistoryForASecond() {
        limited = true;
        deleteAndCompact();
        for (int i = 0; i < 10; i++) {
            assertFalse(isHistoryRemoved());
            world.run();
            world.pass(100);
        }
        assertTrue(isHistoryRemoved());
    }

    @Test
    void aCanceledWatcherHoldsNothing() {
        deleteAndCompact();
        stream.create(2, TestClient.options("other", "", 0));
        stream.cancel(1);
        assertTrue(isHistoryRemoved());
    }

    @Test
    void anEventLoopThatHasEndedHoldsNothing() {
        WatchHub hub = new WatchHub(world.store.watch(), runnable -> {
            throw new RejectedExecutionException();
        }, world.shared(WatchedStore.LIMITS));
        hub.open(new TestClient()).create(1, TestClient.options("mine", "", 0));
        world.put("mine", "new");
        world.compact(2);
        assertTrue(isHistoryRemoved());
    }

    private static final class Times implements CompactionTimes {

        private long nowNs;

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public void pruned(long startNs) {
            // only the clock is needed
        }

        @Override
        public void deleted(int count, long startNs) {
            // only the clock is needed
        }
    }
}
