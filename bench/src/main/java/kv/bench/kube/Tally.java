package kv.bench.kube;

import java.util.concurrent.CompletionException;
import kv.bench.load.LoadResult;
import org.HdrHistogram.Histogram;

/// Records the latencies and failures of requests in consecutive time windows. Thread-safe.
public final class Tally {

    private static final int DIGITS = 3;

    private Histogram latencies = new Histogram(DIGITS);
    private long fromNs = System.nanoTime();
    private long lastNs = fromNs;
    private long gapNs;
    private long failures;
    private RuntimeException failure;

    /// Records an acknowledged request, with its latency since the scheduled time `dueNs`.
    public synchronized void written(long dueNs) {
        long now = System.nanoTime();
        latencies.recordValue(now - dueNs);
        gapNs = Math.max(gapNs, now - lastNs);
        lastNs = now;
    }

    /// Records a failed request, with its latency since the scheduled time `dueNs`.
    public synchronized void failed(Throwable thrown, long dueNs) {
        latencies.recordValue(System.nanoTime() - dueNs);
        failed(thrown);
    }

    /// Counts a failed call, without recording a latency.
    public synchronized void failed(Throwable thrown) {
        if (failures++ == 0) {
            Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            failure = new IllegalStateException(cause.toString(), cause);
        }
    }

    /// Returns the results of the current time window, and starts the next window.
    public synchronized KubeLoad.Window next() {
        long now = System.nanoTime();
        var window = new KubeLoad.Window(
                new LoadResult((now - fromNs) / 1e9, failures, failure, latencies),
                Math.max(gapNs, now - lastNs) / 1e9);
        latencies = new Histogram(DIGITS);
        fromNs = now;
        lastNs = now;
        gapNs = 0;
        failures = 0;
        failure = null;
        return window;
    }
}
