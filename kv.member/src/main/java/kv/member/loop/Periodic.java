package kv.member.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/// A loop that starts a task at a fixed interval. A run is skipped while the previous run has not
/// ended, and runs that a busy thread has missed are not made up for.
public final class Periodic implements Loop {

    /// The completed future that a task returns if its run has already ended.
    public static final Future<?> DONE = CompletableFuture.completedFuture(null);

    private final long delayNs;
    private final long intervalNs;
    private final LongFunction<Future<?>> task;
    private Runnable closing = () -> { };
    private Future<?> run = DONE;
    private long nextNs = Long.MAX_VALUE;

    /// @param delayNs the time from the loop's first turn to the first run
    /// @param task gets the current time, and returns a future for the end of its run; it logs its
    ///     own failures
    public Periodic(long delayNs, long intervalNs, LongFunction<Future<?>> task) {
        this.delayNs = delayNs;
        this.intervalNs = intervalNs;
        this.task = task;
    }

    /// Creates the loop for a synchronous task, which first runs in the loop's first turn.
    public static Periodic every(long intervalNs, LongConsumer task) {
        return new Periodic(0, intervalNs, nowNs -> {
            task.accept(nowNs);
            return DONE;
        });
    }

    /// Sets a task that runs when the loop closes, and returns this loop.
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
