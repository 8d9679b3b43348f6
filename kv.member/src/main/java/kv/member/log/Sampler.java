package kv.member.log;

import java.util.concurrent.TimeUnit;

/// Limits how often one log message is written, whatever the load: a burst of 100 lines, and then
/// ten a second. Any thread.
public final class Sampler {
    private static final long LINE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_CREDIT_NS = 100 * LINE_NS;

    /// This object's lock guards all fields.
    private boolean used;
    private long lastNs;
    /// The elapsed time that is not yet spent on lines; each line costs a fixed time.
    private long creditNs = MAX_CREDIT_NS;

    /// Returns whether the rate limit allows a line now, and counts it. Call it before the line is
    /// formatted.
    public synchronized boolean takes(long nowNs) {
        if (!used || nowNs - lastNs > 0) {
            creditNs = Math.min(MAX_CREDIT_NS, creditNs + (used ? nowNs - lastNs : 0));
            lastNs = nowNs;
            used = true;
        }
        if (creditNs < LINE_NS) {
            return false;
        }
        creditNs -= LINE_NS;
        return true;
    }
}
