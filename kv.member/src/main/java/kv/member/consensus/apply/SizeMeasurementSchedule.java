package kv.member.consensus.apply;

import java.util.concurrent.TimeUnit;

/// Decides when the storage engine's size is measured: often while it may change, and rarely when
/// the engine is idle. Confined to kvd-engine.
final class SizeMeasurementSchedule {

    private static final long ACTIVE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /// The number of frequent measurements after a sync. An engine may release space in the
    /// background, seconds after a sync and in several steps.
    private static final int MEASUREMENTS_UNTIL_IDLE = 20;
    /// The interval of measurements while the engine is idle. It may release space much later, when
    /// a reader ends, and an idle member must notice that.
    private static final long IDLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private long waitStartNs;
    private int activeMeasurementsLeft;

    /// The time of the next measurement.
    long dueNs() {
        return waitStartNs + (activeMeasurementsLeft == 0 ? IDLE_INTERVAL_NS : ACTIVE_INTERVAL_NS);
    }

    /// Begins the wait for the next measurement.
    void restartAt(long nowNs) {
        waitStartNs = nowNs;
    }

    void onWork() {
        activeMeasurementsLeft = Math.max(activeMeasurementsLeft, 1);
    }

    void onSync() {
        activeMeasurementsLeft = MEASUREMENTS_UNTIL_IDLE;
    }

    /// Counts a measurement of the engine's size.
    ///
    /// @param releasing whether the engine is releasing space, or waits to do so
    void onMeasurement(boolean releasing) {
        activeMeasurementsLeft = releasing
                ? MEASUREMENTS_UNTIL_IDLE : Math.max(activeMeasurementsLeft - 1, 0);
    }
}
