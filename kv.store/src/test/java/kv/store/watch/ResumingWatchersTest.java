package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import kv.store.mvcc.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Watchers that catch up from storage.
class ResumingWatchersTest {

    private final ColdDisk disk = new ColdDisk();
    private final WatchedStore world = new WatchedStore(1 << 20, disk);

    /// The feed of this test learns of a publication only when the test says so.
    @Test
    void aCatchUpDoesNotPassTheHubWhileNewEventsAreBeingEncoded() {
        world.put("a", "2");
        var feed = new WatchFeed(2, () -> world.store.watch().reads(),
                Headers.REVISION_ONLY::at, 1 << 20);
        var client = new TestClient();
        WatchStream stream = world.hub(feed).open(client);
        stream.create(0, TestClient.options("a", "", 2));
        stream.progress();
        world.put("a", "3");
        world.run();
        assertEquals(List.of("a@2"), client.events(0));
        assertEquals(2, client.last().getHeader().getRevision());

        feed.published(world.store.watch().reads());
        feed.turn(0);
        world.run();
        assertEquals(List.of("a@2", "a@3"), client.events(0));
    }

    private List<String> resume(String key, String end, long start) {
        var client = new TestClient();
        WatchStream stream = world.hub().open(client);
        stream.create(0, TestClient.withPrev(TestClient.options(key, end, start)));
        world.run();
        stream.close();
        return client.events(0);
    }

    private void writeRandomly(Random random) {
        String quiet = "q" + random.nextInt(4);
        switch (random.nextInt(40)) {
            case 0, 1 -> world.put(quiet, "v");
            case 2 -> world.delete(quiet, "");
            case 3 -> world.apply(txn -> {
                txn.deleteRange(WatchedStore.delete(quiet));
                txn.put(WatchedStore.put("busy", "v", 0));
                txn.put(WatchedStore.put(random.nextBoolean() ? quiet : "q9", "v", 0));
            });
            default -> world.put("busy", "v");
        }
    }

    /// The watcher of all keys has an event in each revision, so it scans.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void theIndexGivesTheSameEventsAsAScan(int seed) {
        var random = new Random(seed);
        int lookupCount = 0;
        for (int round = 0; round < 30; round++) {
            world.put("q0", "v");
            world.delete("q0", random.nextBoolean() ? "" : "r");
            long start = world.revision() - random.nextInt(2);
            IntStream.range(0, random.nextInt(200)).forEach(i -> writeRandomly(random));
            if (random.nextBoolean()) {
                world.compact(start);
            }
            world.settle();
            world.put("busy", "v"); // publishes a state without pending rows of earlier revisions
            disk.lookupCount = 0;
            List<String> all = resume("", "\0", start);
            assertEquals(0, disk.lookupCount);
            assertEquals(containing("q", all), resume("q", "r", start));
            assertEquals(containing("q0", all), resume("q0", "", start));
            lookupCount += disk.lookupCount;
        }
        assertTrue(lookupCount > 100, "rows that were looked up: " + lookupCount);
    }

    /// Applies 100 puts of other keys as one revision, so that a scan turns to the index.
    private void writeOtherKeys() {
        world.apply(txn -> IntStream.range(0, 100)
                .forEach(i -> txn.put(WatchedStore.put("other" + i, "v", 0))));
    }

    private List<String> resumeFromStorage(String key, String end, long start) {
        world.settle();
        world.put("busy", "v");
        disk.scanCount = 0;
        disk.lookupCount = 0;
        return resume(key, end, start);
    }

    /// More revisions than fit into one batch, and more versions than fit into a leaf.
    @Test
    void onlyTheWatchedRowsOfLargeRevisionsAreLookedUp() {
        long start = world.revision() + 1;
        writeOtherKeys();
        int revisions = 2500;
        IntStream.range(0, revisions).forEach(i -> world.apply(txn -> {
            IntStream.range(0, 9).forEach(n -> txn.put(WatchedStore.put("other" + n, "v", 0)));
            txn.put(WatchedStore.put("q", "v", 0));
        }));
        List<String> events = resumeFromStorage("q", "", start);
        assertTrue(disk.lookupCount > 900 && disk.lookupCount <= revisions,
                "rows that were looked up: " + disk.lookupCount);
        assertEquals(revisions, events.size());
        assertEquals(containing("q", resume("", "\0", start)), events);
    }

    @Test
    void aKeyInTheRangeOfAnotherWatcherIsLookedUpOnce() {
        long start = world.revision() + 1;
        writeOtherKeys();
        world.put("q", "v");
        world.settle();
        world.put("busy", "v");
        var client = new TestClient();
        WatchStream stream = world.hub().open(client);
        stream.create(1, TestClient.options("q", "", start));
        stream.create(2, TestClient.options("p", "r", start));
        disk.lookupCount = 0;
        world.run();
        assertEquals(List.of("q@" + (start + 1)), client.events(1));
        assertEquals(client.events(1), client.events(2));
        assertEquals(1, disk.lookupCount);
    }

    @Test
    void theScanContinuesIfTheIndexHasTooManyChanges() {
        long start = world.revision() + 1;
        writeOtherKeys();
        IntStream.range(0, 330).forEach(i -> world.apply(txn -> IntStream.range(0, 100)
                .forEach(n -> txn.put(WatchedStore.put("q" + n, "v", 0)))));
        assertEquals(33_000, resumeFromStorage("q", "r", start).size());
        assertTrue(disk.scanCount > 1, "scans: " + disk.scanCount);
    }

    private static List<String> containing(String key, List<String> events) {
        return events.stream().filter(event -> event.contains(key)).toList();
    }
}
