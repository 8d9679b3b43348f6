package kv.transport.tls.file;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Waits for changed files to take effect.
public final class ReloadWaiter {

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private ReloadWaiter() {
    }

    /// A check that fails until the change has taken effect.
    @FunctionalInterface
    public interface Check {
        /// Runs the check, and throws if it fails.
        void run() throws IOException;
    }

    /// Waits until the condition is true.
    public static void await(BooleanSupplier condition) throws IOException {
        eventually(() -> assertTrue(condition.getAsBoolean(), "the change has no effect"));
    }

    /// Repeats a check until it passes.
    public static void eventually(Check check) throws IOException {
        long endNs = System.nanoTime() + TIMEOUT_NS;
        while (System.nanoTime() - endNs < 0) {
            try {
                check.run();
                return;
            } catch (IOException | AssertionError notYet) {
                LockSupport.parkNanos(POLL_NS);
            }
        }
        check.run();
    }
}
