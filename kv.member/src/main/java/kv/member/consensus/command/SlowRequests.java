package kv.member.consensus.command;

import java.time.Duration;
import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.log.Log;
import kv.member.loop.TokenBucket;

/// Counts and logs requests that took longer than `--warning-apply-duration`, with etcd's message.
/// Any thread.
public final class SlowRequests {

    private static final Log LOG = Log.of(SlowRequests.class);
    private static final int BURST_LINES = 100;

    private final long expectedNs;
    private final MetricRegistry.Counter count;
    /// Null before the first slow request, which tells the time. This object's lock guards it.
    private TokenBucket lines;

    /// @param expectedNs duration above which a request is logged
    public SlowRequests(MetricRegistry metrics, long expectedNs) {
        this.expectedNs = expectedNs;
        count = metrics.counter("etcd_server_slow_apply_total", "The total number of slow apply "
                + "requests (likely overloaded from slow disk).", Map.of());
    }

    /// Counts a request if it is slow, and returns whether it must be logged.
    public boolean tells(long startNs, long tookNs) {
        if (tookNs <= expectedNs) {
            return false;
        }
        count.increment();
        return LOG.warns() && mayLog(startNs + tookNs);
    }

    private synchronized boolean mayLog(long nowNs) {
        if (lines == null) {
            lines = TokenBucket.oneASecond(BURST_LINES, nowNs);
        }
        return lines.tryUse(nowNs);
    }

    /// Logs a slow request.
    ///
    /// @param prefix kind of the request with a trailing space; empty for a command from the log
    /// @param request text of the request
    /// @param response text of the response
    public void tell(long tookNs, String prefix, String request, String response) {
        LOG.warn("apply request took too long", "took", Duration.ofNanos(tookNs),
                "expected-duration", Duration.ofNanos(expectedNs), "prefix", prefix,
                "request", request, "response", response);
    }
}
