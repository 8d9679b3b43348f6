package kv.plugin.protocol.http2.connection;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// The count of open HTTP/2 streams on a port, which the [StreamQuota]s of all its connections use.
/// Also limits how often refusals are logged. Any thread.
public final class PortStreams {

    private static final long LOG_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicInteger open = new AtomicInteger();
    /// Guarded by the lock of the instance.
    private long nextLineNs = System.nanoTime();

    PortStreams() {
    }

    int open() {
        return open.get();
    }

    void add(int streams) {
        open.addAndGet(streams);
    }

    /// Whether a refused stream may be logged now. One is logged per minute, because thousands of
    /// connections may be refused at once.
    synchronized boolean logs(long nowNs) {
        if (nowNs - nextLineNs < 0) {
            return false;
        }
        nextLineNs = nowNs + LOG_PAUSE_NS;
        return true;
    }
}
