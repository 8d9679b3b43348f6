package kv.member.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;

/// Runs blocking calls of the backup target on other threads, and delivers results to the writer's
/// loop. The returned futures complete on that loop, so their dependent steps may use its state.
final class Jobs {

    private static final int MAX_RESULTS = 64;

    private final Executor blocking;
    private final Mailbox<Runnable> results;

    /// A task that blocks on the backup target.
    ///
    /// @param <T> its result
    @FunctionalInterface
    interface Job<T> {
        T run() throws IOException;
    }

    Jobs(Executor blocking, Wakeup loop) {
        this.blocking = blocking;
        this.results = new Mailbox<>(loop);
    }

    <T> CompletableFuture<T> run(Job<T> job) {
        return await(CompletableFuture.supplyAsync(() -> {
            try {
                return job.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, blocking));
    }

    <T> CompletableFuture<T> await(CompletableFuture<T> elsewhere) {
        return elsewhere.whenCompleteAsync((_, _) -> { }, this::onLoop);
    }

    /// Runs a task in the next turn of the writer's loop. Any thread.
    void onLoop(Runnable task) {
        results.put(task);
    }

    int turn() {
        return results.drain(MAX_RESULTS, Runnable::run);
    }
}
