package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.plugin.storage.heap.HeapState;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// The watchers of two hubs need a previous value from disk, which a compaction is about to delete.
/// They get their events in order, each with its previous value, and leave no pin behind.
@Scenario(schedules = 300)
@PlantedBug(name = "reads without a pin", in = "kv.store.watch.event.PrevReader",
        replace = "!state.pins().pin(revision)", with = "false")
@PlantedBug(name = "sends past a response that waits", in = "kv.store.watch.WatchStream",
        replace = "waiting.isEmpty() && tryAdmit(response)", with = "tryAdmit(response)")
public final class WatchPrevsScenario implements Runnable {

    private static final HeapState STORED = History.storedUpTo(2);

    private final RunningWatches watches = new RunningWatches(SlowDisk.with(STORED));

    @Override
    public void run() {
        WatchClient first = watches.connect();
        WatchClient second = watches.connect();
        first.watchWithPrevsFrom(3);
        second.watchWithPrevsFrom(3);

        Threads.concurrently(this::write, () -> receive(first), () -> receive(second));

        watches.close();
    }

    private void write() {
        watches.running.commit(History.put(3));
        watches.running.commit(History.put(4));
        watches.running.commit(History.compaction(4));
    }

    private static void receive(WatchClient client) {
        try (client) {
            client.requestProgress();
            assertTrue(client.awaitEvents(4));
        }
    }
}
