package kv.member.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import kv.member.log.Log;

/// Counts the consecutive failures of one backup activity, and delays its retries exponentially.
/// Logs the 1st, 2nd, 4th failure and so on. Confined to the writer's loop.
final class Retries {

    private static final Log LOG = Log.of(Retries.class);
    private static final long FIRST_DELAY_MS = 200;
    private static final int MAX_DOUBLINGS = 20;

    private final Parts parts;
    private final String activity;
    private final long maxDelayMs;
    private long failures;
    private boolean waiting;
    private long nextNs;

    Retries(Parts parts, String activity, long maxDelayMs) {
        this.parts = parts;
        this.activity = activity;
        this.maxDelayMs = maxDelayMs;
    }

    boolean allowed(long nowNs) {
        return !waiting || nowNs - nextNs >= 0;
    }

    boolean failing() {
        return failures > 0;
    }

    void failed(Throwable failure) {
        long delayMs = Math.min(maxDelayMs, FIRST_DELAY_MS << Math.min(failures, MAX_DOUBLINGS));
        waiting = true;
        nextNs = parts.clock().nowNs() + TimeUnit.MILLISECONDS.toNanos(delayMs);
        parts.metrics().failed(activity, text(failure));
        if (Long.bitCount(++failures) == 1) {
            LOG.warn("backup failed, and is tried again", "activity", activity,
                    "error", text(failure), "failures", failures,
                    "next-step", "check the target of --backup-url");
        }
    }

    void succeeded() {
        if (failures > 0) {
            LOG.info("backup works again", "activity", activity, "failures", failures);
        }
        failures = 0;
        parts.metrics().works(activity);
    }

    /// Allows the next try at once.
    void hurry() {
        waiting = false;
    }

    private static String text(Throwable failure) {
        return switch (failure) {
            case CompletionException _, UncheckedIOException _ -> text(failure.getCause());
            case IllegalStateException refused -> refused.getMessage();
            case IOException plain when plain.getClass() == IOException.class -> plain.getMessage();
            default -> failure.toString();
        };
    }
}
