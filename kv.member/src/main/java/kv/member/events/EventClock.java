package kv.member.events;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import kv.member.loop.Clock;

/// Converts monotonic times into wall-clock times, and notices when the machine's clock is set.
/// Written on kvd-events; any thread may read.
final class EventClock {

    private static final long MIN_STEP_MS = 500;
    private static final long ACCURACY_MS = 100;

    private final Clock clock;
    /// The Unix time at which the monotonic time is 0.
    private volatile long originUnixMs;

    EventClock(Clock clock) {
        this.clock = clock;
        originUnixMs = readOriginUnixMs();
    }

    /// Reads the offset between the wall clock and the monotonic clock. Tries again if the process
    /// was paused between the two readings.
    private long readOriginUnixMs() {
        while (true) {
            long nowNs = clock.nowNs();
            long unixMs = clock.unixMs();
            if (clock.nowNs() - nowNs < TimeUnit.MILLISECONDS.toNanos(ACCURACY_MS)) {
                return unixMs - TimeUnit.NANOSECONDS.toMillis(nowNs);
            }
        }
    }

    long nowNs() {
        return clock.nowNs();
    }

    Instant date(long atNs) {
        return Instant.ofEpochMilli(originUnixMs + TimeUnit.NANOSECONDS.toMillis(atNs));
    }

    long monotonicNs(Instant date) {
        return TimeUnit.MILLISECONDS.toNanos(date.toEpochMilli() - originUnixMs);
    }

    /// Adopts the current time of the machine's wall clock.
    ///
    /// @return by how much the wall clock was set forward since the last call; zero for a small
    ///     step
    Duration resyncAndMeasureStep() {
        long stepMs = readOriginUnixMs() - originUnixMs;
        originUnixMs = originUnixMs + stepMs;
        return Duration.ofMillis(Math.abs(stepMs) < MIN_STEP_MS ? 0
                : Math.round((double) stepMs / ACCURACY_MS) * ACCURACY_MS);
    }
}
