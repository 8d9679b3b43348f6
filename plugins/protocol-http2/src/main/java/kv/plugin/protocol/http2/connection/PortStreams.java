package kv.plugin.protocol.http2.connection;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// The count of open HTTP/2 streams on a port, which the [StreamQuota]s of all its connections use.
/// Also limits how often refusals are logged. Any thread.
public final class PortStreams {

    private static final long LOG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicInteger openCount = new AtomicInteger();
    /// Guarded by the lock of the instance.
    private long nextLogNs = System.nanoTime();

    PortStreams() {
    }

    int openCount() {
        return openCount.get();
    }

    void add(int streams) {
        openCount.addAndGet(streams);
    }

    /// Whether a refused stream may be logged now. One is logged per minute, because thousands of
    /// connections may be refused at once.
    synchronized boolean tryLogRefusal(long nowNs) {
        if (nowNs - nextLogNs < 0) {
            return false;
        }
        nextLogNs = nowNs + LOG_INTERVAL_NS;
        return true;
    }
}
