package kv.member.log;

import java.util.concurrent.TimeUnit;

/// Bounds the lines of one message as etcd does: the first 100 in each second are written, and then
/// every 100th. Any thread.
public final class Sampler {
    private static final int FIRST = 100;
    private static final int THEN_EVERY = 100;
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    /// This object's lock guards both fields.
    private long startNs;
    private long count;

    /// Counts a line, and returns whether to write it.
    public synchronized boolean takes(long nowNs) {
        if (count == 0 || nowNs - startNs >= PERIOD_NS) {
            startNs = nowNs;
            count = 0;
        }
        count++;
        return count <= FIRST || (count - FIRST) % THEN_EVERY == 0;
    }
}
