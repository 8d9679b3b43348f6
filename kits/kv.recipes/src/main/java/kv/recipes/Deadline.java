package kv.recipes;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// A moment on the JVM's monotonic clock. Immutable.
record Deadline(long atNs) {

    static Deadline after(Duration wait) {
        return new Deadline(System.nanoTime()).plus(wait);
    }

    /// Waits of more than a century count as about that long, so that the sum cannot overflow.
    Deadline plus(Duration wait) {
        return new Deadline(atNs + Math.clamp(
                TimeUnit.NANOSECONDS.convert(wait), 0, Long.MAX_VALUE / 2));
    }

    Duration remaining() {
        return Duration.ofNanos(Math.max(0, atNs - System.nanoTime()));
    }

    boolean hasPassed() {
        return remaining().isZero();
    }
}
