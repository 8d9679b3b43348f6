package kv.member.consensus.apply;

import java.util.concurrent.TimeUnit;

/// Decides when the storage engine's size is measured: often while it may change, and rarely when
/// the engine is idle. Confined to kvd-engine.
final class MeasureSchedule {

    private static final long SIZE_AGE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /// The number of frequent measurements after a sync. An engine may release space in the
    /// background, seconds after a sync and in several steps.
    private static final int MEASURES_UNTIL_REST = 20;
    /// The interval of measurements while the engine is idle. It may release space much later, when
    /// a reader ends, and an idle member must notice that.
    private static final long RESTING_SIZE_AGE_NS = TimeUnit.SECONDS.toNanos(10);

    private long startNs;
    private int measuresDue;

    /// The time of the next measurement.
    long dueNs() {
        return startNs + (measuresDue == 0 ? RESTING_SIZE_AGE_NS : SIZE_AGE_NS);
    }

    /// Begins the wait for the next measurement.
    void restartAt(long nowNs) {
        startNs = nowNs;
    }

    void onWork() {
        measuresDue = Math.max(measuresDue, 1);
    }

    void onSync() {
        measuresDue = MEASURES_UNTIL_REST;
    }

    /// Counts a measurement of the engine's size.
    ///
    /// @param releasing whether the engine is releasing space, or waits to do so
    void onMeasure(boolean releasing) {
        measuresDue = releasing ? MEASURES_UNTIL_REST : Math.max(measuresDue - 1, 0);
    }
}
