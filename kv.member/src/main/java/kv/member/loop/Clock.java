package kv.member.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The source of time. Simulations supply their own.
public interface Clock {

    /// The clock of the operating system.
    Clock SYSTEM = new Clock() {
        @Override
        public long nowNs() {
            return System.nanoTime();
        }

        @Override
        public long unixMs() {
            return System.currentTimeMillis();
        }
    };

    /// Monotonic time in nanoseconds. Only differences between two values are meaningful.
    long nowNs();

    /// Wall-clock time in milliseconds since 1970, for ids and for display.
    long unixMs();

    /// Blocks the calling thread for a time.
    default void delay(long delayMs) {
        var over = new CompletableFuture<Void>();
        after(delayMs, () -> over.complete(null));
        over.join();
    }

    /// Runs a task once after a delay, on an unspecified thread.
    default void after(long delayMs, Runnable task) {
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS).execute(task);
    }
}
