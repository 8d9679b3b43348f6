package kv.integration.health;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kv.harness.Await;
import kv.harness.ExternalCommand;

/// A client that runs a command again and again, each time over a new connection. Thread-safe.
final class RepeatedCommand implements AutoCloseable {

    private static final long PAUSE_MS = ScaledPrometheus.MINUTE_MS / 4;
    private static final int LASTING_FAILURES = 3;

    private final AtomicInteger failuresInARow = new AtomicInteger(1);
    private final CompletableFuture<Void> runs;
    private volatile boolean closed;

    RepeatedCommand(ExternalCommand command) {
        runs = CompletableFuture.runAsync(() -> {
            while (!closed) {
                runOnce(command);
                Await.pause(PAUSE_MS);
            }
        }, Thread.ofPlatform().daemon()::start);
    }

    private void runOnce(ExternalCommand command) {
        try {
            boolean failed = command.run().exitCode() != 0;
            failuresInARow.updateAndGet(count -> failed ? count + 1 : 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean succeeds() {
        return failuresInARow.get() == 0;
    }

    boolean keepsFailing() {
        return failuresInARow.get() >= LASTING_FAILURES;
    }

    @Override
    public void close() {
        closed = true;
        runs.join();
    }
}
