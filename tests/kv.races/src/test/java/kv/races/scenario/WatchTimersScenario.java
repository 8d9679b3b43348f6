package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// A hub's timer comes due while a put is published, and again when the store is quiet. Progress
/// notifications go on, and never overtake an event.
@Scenario(schedules = 300)
@PlantedBug(name = "sets a timer without a wake-up", in = "kv.store.watch.Timers",
        replace = "wakeUpTimesNs.remove(scheduledNs); scheduleWakeUp();",
        with = "wakeUpTimesNs.remove(scheduledNs);")
@PlantedBug(name = "reports the store's revision", in = "kv.store.watch.WatchHub",
        replace = "setHeader(header(revision))",
        with = "setHeader(header(feed.reads().revision()))")
public final class WatchTimersScenario implements Runnable {

    private static final HeapState STORED = History.storedUpTo(2);

    private final RunningWatches watches = new RunningWatches(new HeapEngine(STORED));

    @Override
    public void run() {
        try (WatchClient client = watches.connect()) {
            client.watchFrom(2);
            assertTrue(client.awaitEvents(2));

            watches.running.commit(History.put(3));
            awaitNotification(client);
            assertTrue(client.awaitEvents(3));
            awaitNotification(client);
        }
        watches.close();
    }

    /// Three intervals pass, because each of the two events may replace a notification.
    private void awaitNotification(WatchClient client) {
        for (int interval = 0; interval < 3; interval++) {
            watches.running.clock.advanceToNextTask();
        }
        client.awaitProgress();
    }
}
