package kv.simulation.member;

import kv.member.loop.Clock;

/// A clock that only moves when the test advances it.
final class ManualClock implements Clock {

    private static final long START_NS = 1_000_000_000L;
    private static final long NS_PER_MS = 1_000_000L;

    private long nowNs = START_NS;

    void advance(long ns) {
        nowNs += ns;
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
