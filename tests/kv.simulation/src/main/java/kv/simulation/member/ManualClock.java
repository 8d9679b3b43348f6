package kv.simulation.member;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import kv.member.loop.Clock;

/// A clock that only moves when the test advances it.
public final class ManualClock implements Clock {

    private static final long START_NS = 1_000_000_000L;
    private static final long NS_PER_MS = 1_000_000L;

    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueNs));
    private long nowNs = START_NS;

    private record Timer(long dueNs, Runnable task) {
    }

    public void advance(long ns) {
        nowNs += ns;
        while (!timers.isEmpty() && timers.peek().dueNs() <= nowNs) {
            timers.remove().task().run();
        }
    }

    @Override
    public void after(long delayMs, Runnable task) {
        timers.add(new Timer(nowNs + delayMs * NS_PER_MS, task));
    }

    @Override
    public void delay(long delayMs) {
        advance(delayMs * NS_PER_MS);
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return nowNs / NS_PER_MS;
    }
}
