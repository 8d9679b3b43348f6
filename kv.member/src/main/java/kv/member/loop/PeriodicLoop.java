package kv.member.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/// A loop that starts a task at a fixed interval. A run is skipped while the previous run has not
/// ended, and runs that a busy thread has missed are not made up for.
public final class PeriodicLoop implements Loop {

    /// The completed future that a task returns if its run has already ended.
    public static final Future<?> DONE = CompletableFuture.completedFuture(null);

    private final long initialDelayNs;
    private final long intervalNs;
    private final LongFunction<Future<?>> task;
    private Runnable closeTask = () -> { };
    private Future<?> currentRun = DONE;
    private long nextRunNs = Long.MAX_VALUE;

    /// @param initialDelayNs the time from the loop's first turn to the first run
    /// @param task gets the current time, and returns a future for the end of its run; it logs its
    ///     own failures
    public PeriodicLoop(long initialDelayNs, long intervalNs, LongFunction<Future<?>> task) {
        this.initialDelayNs = initialDelayNs;
        this.intervalNs = intervalNs;
        this.task = task;
    }

    /// Creates the loop for a synchronous task, which first runs in the loop's first turn.
    public static PeriodicLoop every(long intervalNs, LongConsumer task) {
        return new PeriodicLoop(0, intervalNs, nowNs -> {
            task.accept(nowNs);
            return DONE;
        });
    }

    /// Sets a task that runs when the loop closes, and returns this loop.
    public PeriodicLoop atClose(Runnable last) {
        closeTask = last;
        return this;
    }

    @Override
    public void onClose() {
        closeTask.run();
    }

    @Override
    public int doWork(long nowNs) {
        if (nextRunNs == Long.MAX_VALUE) {
            nextRunNs = nowNs + initialDelayNs;
        }
        if (nextRunNs - nowNs <= 0) {
            nextRunNs = nowNs + intervalNs;
            if (currentRun.isDone()) {
                currentRun = task.apply(nowNs);
            }
        }
        return 0;
    }

    @Override
    public long nextDeadlineNs() {
        return nextRunNs;
    }
}
