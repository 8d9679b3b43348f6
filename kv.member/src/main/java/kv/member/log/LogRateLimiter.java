package kv.member.log;

import java.util.concurrent.TimeUnit;

/// Limits how often one log message is written, whatever the load: a burst of lines, and then one a
/// second. Any thread.
public final class LogRateLimiter {
    private static final long LINE_COST_NS = TimeUnit.SECONDS.toNanos(1);

    private final long maxCreditNs;
    /// This object's lock guards the following fields.
    private boolean started;
    private long lastRefillNs;
    /// The elapsed time that is not yet spent on lines; each line costs a fixed time.
    private long creditNs;

    /// Creates a limit with a burst of 100 lines.
    public LogRateLimiter() {
        this(100);
    }

    LogRateLimiter(int burstLines) {
        maxCreditNs = burstLines * LINE_COST_NS;
        creditNs = maxCreditNs;
    }

    /// Returns whether the rate limit allows a line now, and counts it. Call it before the line is
    /// formatted.
    public synchronized boolean tryAcquire(long nowNs) {
        if (!started || nowNs - lastRefillNs > 0) {
            creditNs = Math.min(maxCreditNs, creditNs + (started ? nowNs - lastRefillNs : 0));
            lastRefillNs = nowNs;
            started = true;
        }
        if (creditNs < LINE_COST_NS) {
            return false;
        }
        creditNs -= LINE_COST_NS;
        return true;
    }
}
