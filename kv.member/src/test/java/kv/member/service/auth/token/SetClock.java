package kv.member.service.auth.token;

import java.util.concurrent.TimeUnit;
import kv.member.loop.Clock;

/// A clock that the test sets.
final class SetClock implements Clock {

    private long nowNs = TimeUnit.DAYS.toNanos(20_000);

    void pass(long seconds) {
        nowNs += TimeUnit.SECONDS.toNanos(seconds);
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
