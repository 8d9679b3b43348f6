package kv.member.backup;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.member.loop.Clock;

/// Limits the cost of a step that transfers a whole snapshot and keeps failing. After a failure,
/// the step pauses for as long as the attempt took, and each further failure doubles that factor.
/// During the pause, the step fails at once with its last error. So the error stays visible, and
/// the cheap steps around this one keep their own pace. Confined to the writer's loop.
final class CircuitBreaker {

    /// With this factor, failed attempts take less than a hundredth of the time.
    private static final int MAX_PAUSE_FACTOR = 128;

    private final Clock clock;
    private final long maxPauseNs;
    private int pauseFactor = 1;
    private long pauseEndNs;
    /// Null unless the last attempt has failed.
    private Throwable lastFailure;

    CircuitBreaker(BackupDependencies dependencies) {
        clock = dependencies.clock();
        // A working backup transfers a snapshot this often too.
        maxPauseNs = TimeUnit.MILLISECONDS.toNanos(
                dependencies.settings().config().snapshotIntervalMs() / 2);
    }

    /// @param step returns a future that completes on the writer's loop
    <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> step) {
        long startNs = clock.nowNs();
        if (lastFailure != null && startNs - pauseEndNs < 0) {
            return CompletableFuture.failedFuture(lastFailure);
        }
        return step.get().whenComplete((result, failure) -> {
            if (failure == null) {
                reset();
            } else {
                pause(failure, clock.nowNs() - startNs);
            }
        });
    }

    private void pause(Throwable failure, long attemptNs) {
        lastFailure = failure;
        pauseEndNs = clock.nowNs() + Math.min(maxPauseNs, pauseFactor * attemptNs);
        pauseFactor = Math.min(2 * pauseFactor, MAX_PAUSE_FACTOR);
    }

    /// Forgets the failures, so that the next attempt runs.
    void reset() {
        lastFailure = null;
        pauseFactor = 1;
    }
}
