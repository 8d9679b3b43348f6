package kv.bench.year;

import java.time.Duration;
import java.util.OptionalDouble;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import kv.bench.contest.ServerProcess;

/// Waits for a state of the cluster.
final class Polling {

    /// The limit of every wait. It only ends a run that hangs, so it is long even for a busy
    /// machine.
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Duration INTERVAL = Duration.ofMillis(200);

    /// Reads a state.
    interface Probe<T> {

        T read() throws InterruptedException;
    }

    private Polling() {
    }

    /// Returns the first value of a probe that meets a condition.
    ///
    /// @param awaited names the state in the error after [#TIMEOUT]
    static <T> T until(String awaited, Probe<T> probe, Predicate<T> condition)
            throws InterruptedException {
        long startNs = System.nanoTime();
        while (true) {
            T value = probe.read();
            if (condition.test(value)) {
                return value;
            }
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new IllegalStateException(
                        "timed out waiting for " + awaited + "; the last value was " + value);
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    /// Waits until a member responds with a metric, and returns its value.
    static double metric(ServerProcess member, String name) throws InterruptedException {
        return until(name + " of " + member.name(), () -> member.metric(name),
                OptionalDouble::isPresent).orElseThrow();
    }
}
