package kv.recipes;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The one thread that owns the state of all recipes, and the ways to wait for it. It never blocks.
///
/// The library's threads are platform threads, because virtual ones would wait behind a program's
/// busy virtual threads while a lease runs out.
final class Loop {

    static final System.Logger LOG = System.getLogger("kv.recipes");
    /// The pause before a recipe in the background tries again after a refusal.
    static final Duration REFUSAL_PAUSE = Duration.ofSeconds(1);

    /// How long a call without a timeout waits for the cluster's first answer.
    static final Duration START_WAIT = Duration.ofSeconds(30);

    /// How long `close()` waits for the cluster. The clean-up goes on afterwards.
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(2);
    private static final ScheduledThreadPoolExecutor THREAD = new ScheduledThreadPoolExecutor(
            1, task -> newThread("kv-recipes", task));

    static {
        THREAD.setRemoveOnCancelPolicy(true);
        THREAD.setKeepAliveTime(1, TimeUnit.MINUTES);
        THREAD.allowCoreThreadTimeOut(true);
    }

    private Loop() {
    }

    static void run(Runnable task) {
        after(Duration.ZERO, task);
    }

    static Future<?> after(Duration delay, Runnable task) {
        return THREAD.schedule(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                LOG.log(Level.ERROR, "a step of kv.recipes has failed", e);
            }
        }, NANOSECONDS.convert(delay), NANOSECONDS);
    }

    static Thread newThread(String name, Runnable task) {
        return Thread.ofPlatform().daemon().name(name).unstarted(task);
    }

    /// Runs the action on a new thread if the future completes with true.
    static void onLoss(CompletableFuture<Boolean> lost, Runnable action) {
        lost.thenAccept(isLost -> {
            if (isLost) {
                newThread("kv-recipes-loss", action).start();
            }
        });
    }

    /// Waits for a result. A refusal gets the stack trace of the caller.
    static <T> T await(Future<T> result, Duration timeout)
            throws InterruptedException, TimeoutException {
        try {
            return result.get(NANOSECONDS.convert(timeout), NANOSECONDS);
        } catch (ExecutionException e) {
            throw Failures.of(e.getCause());
        } catch (TimeoutException e) {
            throw new TimeoutException("the cluster has not answered in " + timeout.toMillis()
                    + " ms: check the client's endpoints, and that the cluster has a leader");
        }
    }

    /// Waits for the first result of a recipe, and closes the recipe if there is none.
    static void awaitStart(Future<?> started, Duration timeout, Runnable close)
            throws InterruptedException, TimeoutException {
        try {
            await(started, timeout);
        } catch (InterruptedException | TimeoutException | RuntimeException e) {
            close.run();
            throw e;
        }
    }

    /// Returns whether the future has completed in time.
    static boolean awaitDone(Future<?> future, Duration timeout) throws InterruptedException {
        try {
            future.get(NANOSECONDS.convert(timeout), NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return future.isDone();
        }
    }

    /// Waits briefly for a clean-up. An interrupt does not end the wait, and is kept.
    static void awaitCleanUp(CompletableFuture<Void> done) {
        awaitCleanUp(done, CLOSE_WAIT);
    }

    static void awaitCleanUp(CompletableFuture<Void> done, Duration timeout) {
        CompletableFuture<Void> bounded = done.copy();
        Future<?> timer = after(timeout, () -> bounded.complete(null));
        bounded.join();
        timer.cancel(false);
    }
}
