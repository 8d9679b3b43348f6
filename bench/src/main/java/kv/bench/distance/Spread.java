package kv.bench.distance;

import java.time.Duration;
import kv.bench.contest.Measure;

/// Where three members are, and which of their delays matters.
enum Spread {

    ZONES(2, 0),
    REGIONS(100, 0),
    /// Three zones with slow network volumes.
    VOLUMES(2, 50);

    private final int roundTripMs;
    private final int syncDelayMs;

    Spread(int roundTripMs, int syncDelayMs) {
        this.roundTripMs = roundTripMs;
        this.syncDelayMs = syncDelayMs;
    }

    Duration roundTrip() {
        return Duration.ofMillis(roundTripMs);
    }

    Duration syncDelay() {
        return Duration.ofMillis(syncDelayMs);
    }

    /// This spread's row of the table whose name has this ending, such as `GET`.
    Measure measure(String ending) {
        return Measure.valueOf(name() + "_" + ending);
    }
}
