package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kv.member.loop.Clock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaLagProbeTest implements Clock {

    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final Queue<CompletableFuture<Void>> reads = new ArrayDeque<>();
    private final ReplicaLagProbe probe = new ReplicaLagProbe(this);
    private long seconds;
    private boolean hasLeader = true;

    @Override
    public long nowNs() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @Override
    public long unixMs() {
        return 0;
    }

    @Override
    public void after(long delayMs, Runnable task) {
        timers.add(task);
    }

    @BeforeEach
    void start() {
        probe.run(() -> hasLeader, () -> {
            var read = new CompletableFuture<Void>();
            reads.add(read);
            return read;
        });
    }

    @Test
    void theLagIsUnknownUntilAReadSucceeds() {
        reads.remove().completeExceptionally(new TimeoutException());

        assertEquals(Double.POSITIVE_INFINITY, probe.lagSeconds());
        assertEquals(-1, new JoinReport(this, () -> false, () -> true, probe::lagSeconds)
                .status(Optional.empty()).lagSeconds());
        assertEquals(1, timers.size());
    }

    @Test
    void aSlowReadProvesOnlyTheTimeOfItsStart() {
        seconds = 5;
        reads.remove().complete(null);

        assertEquals(5, probe.lagSeconds());
    }

    @Test
    void theLagGrowsWithoutALeaderAndFallsAfterItsReturn() {
        reads.remove().complete(null);
        hasLeader = false;
        seconds = 90;
        timers.remove().run();
        assertTrue(reads.isEmpty());
        assertEquals(90, probe.lagSeconds());

        hasLeader = true;
        timers.remove().run();
        reads.remove().complete(null);
        assertEquals(0, probe.lagSeconds());
    }

    @Test
    void aClosedProbeStops() {
        reads.remove().complete(null);
        probe.close();
        timers.remove().run();

        assertTrue(reads.isEmpty() && timers.isEmpty());
    }
}
