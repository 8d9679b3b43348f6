package kv.member.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/// Starts a task at an interval. A run is left out while the one before has not ended, and runs
/// that a busy thread has missed are not made up for.
public final class Periodic implements Loop {

    /// What a task returns if it has nothing to wait for.
    public static final Future<?> DONE = CompletableFuture.completedFuture(null);

    private final long delayNs;
    private final long intervalNs;
    private final LongFunction<Future<?>> task;
    private Runnable closing = () -> { };
    private Future<?> run = DONE;
    private long nextNs = Long.MAX_VALUE;

    /// @param delayNs from the loop's first turn to the first run
    /// @param task is given the time, and returns the end of its run; it logs its own failures
    public Periodic(long delayNs, long intervalNs, LongFunction<Future<?>> task) {
        this.delayNs = delayNs;
        this.intervalNs = intervalNs;
        this.task = task;
    }

    /// For a task that begins in the first turn, and ends when it returns.
    public static Periodic every(long intervalNs, LongConsumer task) {
        return new Periodic(0, intervalNs, nowNs -> {
            task.accept(nowNs);
            return DONE;
        });
    }

    /// Adds a task for the end of the loop, and returns this loop.
    public Periodic atClose(Runnable last) {
        closing = last;
        return this;
    }

    @Override
    public void onClose() {
        closing.run();
    }

    @Override
    public int doWork(long nowNs) {
        if (nextNs == Long.MAX_VALUE) {
            nextNs = nowNs + delayNs;
        }
        if (nextNs - nowNs <= 0) {
            nextNs = nowNs + intervalNs;
            if (run.isDone()) {
                run = task.apply(nowNs);
            }
        }
        return 0;
    }

    @Override
    public long nextDeadlineNs() {
        return nextNs;
    }
}
