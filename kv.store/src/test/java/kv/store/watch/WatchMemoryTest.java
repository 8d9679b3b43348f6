package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.memory.Refusals;
import org.junit.jupiter.api.Test;

class WatchMemoryTest {

    private static final int MB = 1 << 20;

    private final WatchedStore store = new WatchedStore();
    private final WatcherMemory watchers = new WatcherMemory(1 << 10);
    private final MemoryBudget responses = new MemoryBudget(MB);
    private final WatchHub hub =
            store.hub(new WatchLimits(MB, MB, MB, 1, 1L << 50, watchers, responses));
    private final TestClient client = new TestClient();
    private final WatchStream stream = hub.open(client);

    @Test
    void watchersAndTheirKeysAreLimited() {
        stream.create(1, TestClient.options("a".repeat(300), "b".repeat(300), 0));
        stream.create(2, TestClient.options("a".repeat(300), "", 0));
        assertTrue(client.last().getCanceled());
        assertTrue(client.last().getCancelReason().startsWith("kvd: too many watchers"));
        stream.cancel(1);
        for (int id = 2; id <= 10; id++) {
            stream.create(id, TestClient.options("a", "", 0));
            assertEquals(id, client.last().getWatchId());
        }
        stream.create(12, TestClient.options("a", "", 0));
        assertTrue(client.last().getCanceled());
        stream.close();
        assertEquals(0, watchers.budget().usedBytes());
        assertEquals(0, watchers.holdings().total());
    }

    @Test
    void aUserThatLeaksOnManyStreamsLeavesRoomForAnother() {
        for (int i = 0; i < 20; i++) {
            hub.open(new TestClient(), () -> true, "user a", () -> ReadRights.UNRESTRICTED)
                    .create(1, TestClient.options("a", "", 0));
        }
        hub.open(client, () -> true, "user b", () -> ReadRights.UNRESTRICTED)
                .create(1, TestClient.options("b", "", 0));
        assertFalse(client.last().getCanceled());
        assertEquals(new Refusals.Batch(11, Optional.of("user a")),
                watchers.holdings().refusals().drain());
    }

    @Test
    void aLargeEventWaitsForMemoryAndHoldsUpOnlyItsStream() {
        var other = new TestClient();
        hub.open(other).create(1, TestClient.options("small", "", 0));
        stream.create(1, TestClient.all());
        responses.take(MB);
        store.put("large", "x".repeat(100_000));
        store.put("small", "x");
        store.put("large", "y".repeat(100_000));
        store.run();
        store.pass(5_000);
        assertEquals(List.of(), client.events(1));
        assertEquals(List.of("small@3"), other.events(1));

        responses.release(MB);
        store.run();
        assertEquals(List.of("large@2", "small@3", "large@4"), client.events(1));
        assertEquals(0, responses.usedBytes());
    }

    @Test
    void aCrowdThatCatchesUpQueuesNoMoreThanTheLimit() {
        var roomy = store.hub(new WatchLimits(MB, 1000, 8 * MB, 1, 1L << 50,
                new WatcherMemory(MB), responses));
        for (String key : List.of("a", "b", "c")) {
            store.put(key, "x".repeat(100_000));
        }
        responses.take(MB);
        List<TestClient> crowd = Stream.generate(TestClient::new).limit(20).toList();
        crowd.forEach(one -> roomy.open(one).create(1, TestClient.options("a", "z", 1)));
        store.run();
        assertEquals(1, store.store.watch().counts().pendingEvents());

        responses.release(MB);
        store.run();
        crowd.forEach(one -> assertEquals(List.of("a@2", "b@3", "c@4"), one.events(1)));
        assertEquals(0, responses.usedBytes());
    }

    @Test
    void aClosedStreamWaitsNoLonger() {
        stream.create(1, TestClient.all());
        responses.take(MB);
        store.put("large", "x".repeat(100_000));
        store.run();
        assertEquals(1, responses.waiting());
        stream.close();
        assertEquals(0, responses.waiting());
    }
}
