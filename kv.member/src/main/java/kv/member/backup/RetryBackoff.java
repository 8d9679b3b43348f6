package kv.member.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import kv.member.log.Log;

/// Counts the consecutive failures of one backup activity, and delays its retries exponentially.
/// Logs the 1st, 2nd, 4th failure and so on. Confined to the writer's loop.
final class RetryBackoff {

    private static final Log LOG = Log.of(RetryBackoff.class);
    private static final long FIRST_DELAY_MS = 200;
    private static final int MAX_DOUBLINGS = 20;

    private final BackupDependencies dependencies;
    private final String activity;
    private final long maxDelayMs;
    private long failureCount;
    private boolean waiting;
    private long nextAttemptNs;

    RetryBackoff(BackupDependencies dependencies, String activity, long maxDelayMs) {
        this.dependencies = dependencies;
        this.activity = activity;
        this.maxDelayMs = maxDelayMs;
    }

    boolean mayAttempt(long nowNs) {
        return !waiting || nowNs - nextAttemptNs >= 0;
    }

    boolean isFailing() {
        return failureCount > 0;
    }

    void onFailure(Throwable failure) {
        long delayMs =
                Math.min(maxDelayMs, FIRST_DELAY_MS << Math.min(failureCount, MAX_DOUBLINGS));
        waiting = true;
        nextAttemptNs = dependencies.clock().nowNs() + TimeUnit.MILLISECONDS.toNanos(delayMs);
        dependencies.metrics().onFailure(activity, text(failure));
        if (Long.bitCount(++failureCount) == 1) {
            LOG.warn("backup failed, and is tried again", "activity", activity,
                    "error", text(failure), "failures", failureCount,
                    "next-step", "check the target of --backup-url");
        }
    }

    void onSuccess() {
        if (failureCount > 0) {
            LOG.info("backup works again", "activity", activity, "failures", failureCount);
        }
        failureCount = 0;
        dependencies.metrics().onSuccess(activity);
    }

    /// Allows the next try at once.
    void skipDelay() {
        waiting = false;
    }

    /// The message of a failure, for the log and the status.
    static String text(Throwable failure) {
        return switch (failure) {
            case CompletionException error -> text(failure.getCause());
            case UncheckedIOException e -> text(failure.getCause());
            case IllegalStateException refused -> refused.getMessage();
            case IOException plain when plain.getClass() == IOException.class -> plain.getMessage();
            default -> failure.toString();
        };
    }
}
