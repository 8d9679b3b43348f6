package kv.races.scenario;

import kv.plugin.storage.heap.HeapState;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// A watcher asks for history while that history is compacted. The watcher gets all its events or
/// is canceled, but never skips an event.
@Scenario(schedules = 600)
@PlantedBug(name = "raises no floor for readers", in = "kv.store.mvcc.Compactor",
        replace = "&& state.pins.raise(revision)", with = "")
public final class WatchCompactionScenario implements Runnable {

    private static final HeapState STORED = History.storedUpTo(4);

    private final RunningWatches watches = new RunningWatches(SlowDisk.with(STORED));

    @Override
    public void run() {
        watches.running.store.hurryCompactionsWhile(() -> true); // it waits only for pins

        Threads.concurrently(() -> watches.running.commit(History.compaction(4)), this::watch);

        watches.close();
    }

    private void watch() {
        try (WatchClient client = watches.connect()) {
            client.watchFrom(2);
            client.awaitEvents(4);
        }
    }
}
