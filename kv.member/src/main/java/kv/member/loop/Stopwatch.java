package kv.member.loop;

import kv.api.spi.metrics.MetricRegistry;

/// Measures durations and records them in a histogram. Any thread.
///
/// @param clock the source of time
/// @param seconds the histogram, in seconds
public record Stopwatch(Clock clock, MetricRegistry.Histogram seconds) {

    private static final double NS_PER_SECOND = 1e9;

    /// Starts a measurement.
    ///
    /// @return the start time, for [#stop]
    public long start() {
        return clock.nowNs();
    }

    /// Records the time since [#start].
    ///
    /// @return the duration in nanoseconds
    public long stop(long startNs) {
        long tookNs = clock.nowNs() - startNs;
        seconds.observe(tookNs / NS_PER_SECOND);
        return tookNs;
    }
}
