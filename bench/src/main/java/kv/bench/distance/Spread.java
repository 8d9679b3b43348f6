package kv.bench.distance;

import java.time.Duration;
import kv.bench.contest.Measure;

/// Where three members are, and which of their delays matters.
enum Spread {

    ZONES(2, 0, 0),
    REGIONS(100, 0, 0),
    /// Three zones with slow network volumes.
    VOLUMES(2, 50, 0),
    MBIT10(2, 0, 10),
    MBIT100(2, 0, 100);

    private final int roundTripMs;
    private final int syncDelayMs;
    private final int megabitsPerSecond;

    /// @param megabitsPerSecond 0 for no limit
    Spread(int roundTripMs, int syncDelayMs, int megabitsPerSecond) {
        this.megabitsPerSecond = megabitsPerSecond;
        this.roundTripMs = roundTripMs;
        this.syncDelayMs = syncDelayMs;
    }

    Duration roundTrip() {
        return Duration.ofMillis(roundTripMs);
    }

    Duration syncDelay() {
        return Duration.ofMillis(syncDelayMs);
    }

    boolean isThin() {
        return megabitsPerSecond > 0;
    }

    double bytesPerSecond() {
        return isThin() ? megabitsPerSecond * 1e6 / Byte.SIZE : Double.POSITIVE_INFINITY;
    }

    /// This spread's row of the table whose name has this ending, such as `GET`.
    Measure measure(String ending) {
        return Measure.valueOf(name() + "_" + ending);
    }
}
