package kv.races.scenario;

import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// A watcher catches up from the engine and asks for progress, while a put is published. The
/// progress response must not be below an event that the watcher has already got.
@Scenario(schedules = 400)
@PlantedBug(name = "a catch-up passes the hub", in = "kv.store.watch.CatchUps",
        replace = "long last = hub.revision();", with = "long last = Long.MAX_VALUE;")
public final class WatchProgressScenario implements Runnable {

    private static final HeapState STORED = History.storedUpTo(2);

    private final RunningWatches watches = new RunningWatches(new HeapEngine(STORED));

    @Override
    public void run() {
        Threads.concurrently(() -> watches.running.commit(History.put(3)), this::resume);

        watches.close();
    }

    private void resume() {
        try (WatchClient client = watches.connect()) {
            client.watchFrom(2);
            client.requestProgress();
            client.awaitProgress();
        }
    }
}
