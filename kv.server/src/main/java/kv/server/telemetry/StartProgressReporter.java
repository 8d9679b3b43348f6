package kv.server.telemetry;

import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import kv.member.loop.Clock;

/// Reports periodically that a start is still at work. Opening a large store or receiving
/// its snapshot takes longer than a service manager waits, and a restart would begin that work
/// again. Any thread.
///
/// @param ready ends the reports when it is done
/// @param working false while the start only waits for other members
public record StartProgressReporter(
        Runnable onProgress, Future<?> ready, BooleanSupplier working, Clock clock) {

    private static final long INTERVAL_MS = 20_000;

    /// Schedules the next report, which schedules the following one.
    public void schedule() {
        clock.after(INTERVAL_MS, this::report);
    }

    private void report() {
        if (ready.isDone()) {
            return;
        }
        if (working.getAsBoolean()) {
            onProgress.run();
        }
        schedule();
    }
}
