package kv.harness;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Polls a condition that depends on other processes. Stateless.
public final class Await {

    /// Multiplies time limits, for runs with much data. Set by the property `kvd.patience`.
    public static final int TIMEOUT_FACTOR = Integer.getInteger("kvd.patience", 1);

    static final Duration TIMEOUT = Duration.ofSeconds(90L * TIMEOUT_FACTOR);
    private static final long POLL_MS = 20;

    private Await() {
    }

    /// A condition that may throw an exception.
    @FunctionalInterface
    public interface PolledCondition {

        /// Whether the condition is true now.
        boolean isMet() throws IOException;
    }

    /// Waits until the condition is true.
    ///
    /// @throws IOException if the condition is not true within 90 seconds
    public static void until(String what, PolledCondition question) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!question.isMet()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("timed out waiting until " + what);
            }
            pause(POLL_MS);
        }
    }

    /// Pauses between two polls, or while other processes work.
    public static void pause(long millis) {
        CompletableFuture.runAsync(() -> { }, CompletableFuture.delayedExecutor(
                millis, TimeUnit.MILLISECONDS)).join();
    }
}
