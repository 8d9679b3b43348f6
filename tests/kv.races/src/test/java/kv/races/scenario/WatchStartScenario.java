package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// Two hubs get their first watchers while a put is published. One watcher first catches up from
/// the engine. Both get each event without a further write, which would repair a lost wake-up.
@Scenario(schedules = 400)
@PlantedBug(name = "reads the revision before it registers", in = "kv.store.watch.WatchHub",
        replace = "feed.register(this); revision = feed.reads().revision();",
        with = "revision = feed.reads().revision(); feed.register(this);")
public final class WatchStartScenario implements Runnable {

    private static final HeapState STORED = History.storedUpTo(2);

    private final RunningWatches watches = new RunningWatches(new HeapEngine(STORED));

    @Override
    public void run() {
        Threads.concurrently(() -> watches.running.commit(History.put(3)),
                () -> watchFrom(2), () -> watchFrom(3));

        watches.close();
    }

    private void watchFrom(long revision) {
        try (WatchClient client = watches.connect()) {
            client.watchFrom(revision);
            assertTrue(client.awaitEvents(3));
        }
    }
}
