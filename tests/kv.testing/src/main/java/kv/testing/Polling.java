package kv.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Waits for what other threads do, and fails the test after a minute. Stateless.
public final class Polling {

    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long MIN_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private Polling() {
    }

    /// A condition whose exception ends the wait.
    @FunctionalInterface
    public interface Condition {
        /// Whether the condition is true now.
        boolean isMet() throws IOException;
    }

    /// A check that fails until a change has taken effect.
    @FunctionalInterface
    public interface Check {
        /// Runs the check, and throws if it fails.
        void run() throws IOException;
    }

    /// Waits until the condition is true.
    public static void await(Condition condition) {
        await("a condition", condition);
    }

    /// Waits until the condition is true, and names it in a failure.
    public static void await(String what, Condition condition) {
        await(condition, () -> "waiting for " + what);
    }

    /// Waits until the condition is true, and describes the last state in a failure.
    public static void await(Condition condition, Supplier<String> state) {
        try {
            if (!poll(condition)) {
                throw new AssertionError("timed out: " + state.get());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Repeats a check until it passes, or throws its last failure.
    public static void eventually(Check check) throws IOException {
        if (!poll(() -> passes(check))) {
            check.run();
        }
    }

    private static boolean passes(Check check) {
        try {
            check.run();
            return true;
        } catch (IOException | AssertionError notYet) {
            return false;
        }
    }

    /// The pauses grow with the wait. JUnit's timeout ends it by an interrupt.
    private static boolean poll(Condition condition) throws IOException {
        long startNs = System.nanoTime();
        while (!condition.isMet()) {
            long waitedNs = System.nanoTime() - startNs;
            if (waitedNs > TIMEOUT_NS || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(Math.clamp(waitedNs / 8, MIN_PAUSE_NS, MAX_PAUSE_NS));
        }
        return true;
    }
}
