package kv.bench.kube;

import java.util.concurrent.CompletionException;
import kv.bench.load.LoadResult;
import org.HdrHistogram.Histogram;

/// Records the latencies and failures of requests in consecutive time windows. Thread-safe.
public final class LatencyRecorder {

    private static final int SIGNIFICANT_DIGITS = 3;

    private Histogram latencies = new Histogram(SIGNIFICANT_DIGITS);
    private long windowStartNs = System.nanoTime();
    private long lastSuccessNs = windowStartNs;
    private long longestGapNs;
    private long failureCount;
    private RuntimeException firstFailure;

    /// Records an acknowledged request, with its latency since the scheduled time `dueNs`.
    public synchronized void onSuccess(long dueNs) {
        long now = System.nanoTime();
        latencies.recordValue(now - dueNs);
        longestGapNs = Math.max(longestGapNs, now - lastSuccessNs);
        lastSuccessNs = now;
    }

    /// Records a failed request, with its latency since the scheduled time `dueNs`.
    public synchronized void onFailure(Throwable thrown, long dueNs) {
        latencies.recordValue(System.nanoTime() - dueNs);
        onFailure(thrown);
    }

    /// Counts a failed call, without recording a latency.
    public synchronized void onFailure(Throwable thrown) {
        if (failureCount++ == 0) {
            Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            firstFailure = new IllegalStateException(cause.toString(), cause);
        }
    }

    /// Returns the results of the current time window, and starts the next window.
    public synchronized KubeLoad.Window takeWindow() {
        long now = System.nanoTime();
        var window = new KubeLoad.Window(
                new LoadResult((now - windowStartNs) / 1e9, failureCount, firstFailure, latencies),
                Math.max(longestGapNs, now - lastSuccessNs) / 1e9);
        latencies = new Histogram(SIGNIFICANT_DIGITS);
        windowStartNs = now;
        lastSuccessNs = now;
        longestGapNs = 0;
        failureCount = 0;
        firstFailure = null;
        return window;
    }
}
