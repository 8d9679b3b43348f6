package kv.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class StartProgressReporterTest implements Clock {

    private final List<Runnable> timers = new ArrayList<>();
    private boolean working;
    private int reportCount;

    @Override
    public void after(long delayMs, Runnable task) {
        timers.add(task);
    }

    @Override
    public long nowNs() {
        return 0;
    }

    @Override
    public long unixMs() {
        return 0;
    }

    @Test
    void reportsWhileTheStartIsAtWorkAndEndsWithIt() {
        var ready = new CompletableFuture<Void>();
        new StartProgressReporter(() -> reportCount++, ready, () -> working, this).schedule();
        for (boolean state : List.of(true, false, true)) {
            working = state;
            timers.removeFirst().run();
        }
        ready.complete(null);
        timers.removeFirst().run();

        assertEquals(2, reportCount);
        assertEquals(List.of(), timers);
    }
}
