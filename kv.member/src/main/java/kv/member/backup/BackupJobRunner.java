package kv.member.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;

/// Runs blocking calls of the backup target on other threads, and delivers results to the writer's
/// loop. The returned futures complete on that loop, so their dependent steps may use its state.
final class BackupJobRunner {

    private static final int MAX_RESULTS_PER_TURN = 64;

    private final Executor blockingExecutor;
    private final Mailbox<Runnable> results;

    /// A task that blocks on the backup target.
    ///
    /// @param <T> its result
    @FunctionalInterface
    interface Job<T> {
        T run() throws IOException;
    }

    BackupJobRunner(Executor blockingExecutor, Wakeup loop) {
        this.blockingExecutor = blockingExecutor;
        this.results = new Mailbox<>(loop);
    }

    <T> CompletableFuture<T> run(Job<T> job) {
        return completeOnLoop(CompletableFuture.supplyAsync(() -> {
            try {
                return job.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, blockingExecutor));
    }

    <T> CompletableFuture<T> completeOnLoop(CompletableFuture<T> elsewhere) {
        return elsewhere.whenCompleteAsync((result, failure) -> { }, this::runOnLoop);
    }

    /// Runs a task in the next turn of the writer's loop. Any thread.
    void runOnLoop(Runnable task) {
        results.put(task);
    }

    int drainResults() {
        return results.drain(MAX_RESULTS_PER_TURN, Runnable::run);
    }
}
