package kv.bench.load;

import org.HdrHistogram.Histogram;

/// Results of the measured part of a load.
///
/// @param seconds duration of the measured part
/// @param failures number of failed requests, which are not in the histogram
/// @param failure the first error; null if there is none
/// @param latencies latencies of completed requests in nanoseconds; in an open loop they start at
///        the scheduled time, so a stall of the server affects all requests that it delayed
public record LoadResult(
        double seconds, long failures, RuntimeException failure, Histogram latencies) {

    /// Number of completed requests.
    public long answered() {
        return latencies.getTotalCount();
    }

    /// Returns this result, or throws the first error.
    public LoadResult requireNoFailure() {
        if (failure != null) {
            throw failure;
        }
        return this;
    }

    /// Completed requests per second.
    public double throughput() {
        return answered() / seconds;
    }

    /// This part and a later one together.
    public LoadResult plus(LoadResult later) {
        Histogram both = latencies.copy();
        both.add(later.latencies);
        return new LoadResult(seconds + later.seconds, failures + later.failures,
                failure == null ? later.failure : failure, both);
    }

    /// The latency at a percentile, in milliseconds.
    public double millisAt(double percent) {
        return latencies.getValueAtPercentile(percent) / 1e6;
    }
}
