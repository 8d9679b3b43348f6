package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.Comparator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import kv.member.loop.Clock;

/// A clock that stands still until a scenario advances it. Any thread may read it.
final class ManualClock implements Clock {

    private final BlockingQueue<Scheduled> scheduled =
            new PriorityBlockingQueue<>(1, Comparator.comparingLong(Scheduled::dueNs));
    /// Not 0, which some loops take for a time that is not set.
    private volatile long nowNs = 1;

    private record Scheduled(long dueNs, Runnable task) {
    }

    /// Keeps a task for [#advanceToNextTask]. Any thread.
    void schedule(long delayNs, Runnable task) {
        scheduled.add(new Scheduled(nowNs + delayNs, task));
    }

    /// Waits until a task is scheduled, advances to the time of the earliest task, and runs it.
    void advanceToNextTask() {
        Scheduled next = assertDoesNotThrow(scheduled::take);
        nowNs = Math.max(nowNs, next.dueNs());
        next.task().run();
    }

    void advance(long durationNs) {
        nowNs += durationNs;
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return TimeUnit.NANOSECONDS.toMillis(nowNs);
    }
}
