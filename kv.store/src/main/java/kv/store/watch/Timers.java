package kv.store.watch;

import java.util.Comparator;
import java.util.TreeSet;

/// The timers of a hub. Confined to the hub's event loop, which also waits for them.
///
/// Only the earliest timer needs a scheduled task of the event loop, called a *wake-up*. Wake-ups
/// are never canceled, because a needless wake-up only finds that nothing is due.
final class Timers {

    private final TreeSet<Timer> timers = new TreeSet<>(
            Comparator.comparingLong(Timer::dueNs).thenComparingLong(Timer::number));
    private final TreeSet<Long> wakeUpTimesNs = new TreeSet<>();
    private final WatchHub hub;
    private long count;

    /// An action and the time at which it runs.
    ///
    /// @param number distinguishes timers with the same time
    record Timer(long dueNs, long number, Runnable action) {
    }

    Timers(WatchHub hub) {
        this.hub = hub;
    }

    /// Schedules an action.
    Timer at(long timeNs, Runnable action) {
        Timer timer = new Timer(timeNs, count++, action);
        timers.add(timer);
        scheduleWakeUp();
        return timer;
    }

    /// Cancels a timer; null is ignored.
    void cancel(Timer timer) {
        if (timer != null) {
            timers.remove(timer);
        }
    }

    private void scheduleWakeUp() {
        if (timers.isEmpty()) {
            return;
        }
        long dueNs = timers.first().dueNs();
        if (wakeUpTimesNs.floor(dueNs) == null) {
            wakeUpTimesNs.add(dueNs);
            hub.schedule(Math.max(0, dueNs - hub.nowNs()), () -> onWakeUp(dueNs));
        }
    }

    private void onWakeUp(long scheduledNs) {
        long nowNs = hub.nowNs();
        try {
            while (!timers.isEmpty() && timers.first().dueNs() <= nowNs) {
                timers.pollFirst().action().run();
            }
        } finally {
            // An action throws if its stream is broken. The other timers must go on.
            wakeUpTimesNs.remove(scheduledNs);
            scheduleWakeUp();
            hub.wake();
        }
    }
}
