package kv.member.upkeep.space;

import java.util.concurrent.TimeUnit;

/// Tracks the usage of one limit, minus the space that the last compaction may still release. The
/// usage is measured once the member has released that space. Until then it is estimated from the
/// uncompressed sizes of compaction steps and writes.
final class UsageTracker {

    /// How long the release of space is assumed to take at a member that does not report what it
    /// has released.
    private static final long RELEASE_WAIT_NS = TimeUnit.MINUTES.toNanos(1);

    private SpaceUsage lastMeasurement;
    private double usedFraction;
    private long writtenBytes;
    /// The revision of the compaction whose space is not released yet; -1 for none.
    private long awaitedRevision;
    private long awaitedSinceNs;
    private boolean waitExtended;

    /// @param usedFraction the used fraction that is assumed until the compaction at
    ///     `compactRevision` has released its space
    /// @param writtenBytes the uncompressed size of all writes so far
    UsageTracker(double usedFraction, long compactRevision, long writtenBytes, long nowNs) {
        this.usedFraction = usedFraction;
        this.writtenBytes = writtenBytes;
        awaitedRevision = compactRevision;
        awaitedSinceNs = nowNs;
    }

    void onMeasurement(SpaceUsage measured, long newWrittenBytes, long nowNs) {
        lastMeasurement = measured;
        if (lastMeasurement.releasedRevision().isPresent()
                ? lastMeasurement.releasedRevision().getAsLong() >= awaitedRevision
                : nowNs - awaitedSinceNs >= RELEASE_WAIT_NS) {
            awaitedRevision = -1;
        }
        double written = lastMeasurement.fractionOf(Math.max(0, newWrittenBytes - writtenBytes));
        usedFraction = awaitsRelease()
                ? Math.min(lastMeasurement.fraction(), usedFraction + written)
                : lastMeasurement.fraction();
        writtenBytes = newWrittenBytes;
    }

    void onCompactionStep(long compactRevision, long weightBytes, long nowNs) {
        usedFraction -= lastMeasurement.fractionOf(weightBytes);
        awaitedRevision = compactRevision;
        awaitedSinceNs = nowNs;
        waitExtended = false;
    }

    /// Extends the wait for released space to a compaction that the schedule has not started. It
    /// does so only once, or a client's frequent compactions would make the wait endless.
    void onOtherCompaction(long compactRevision) {
        awaitedRevision = waitExtended ? awaitedRevision : compactRevision;
        waitExtended = true;
    }

    /// Restarts the wait for released space, because a member that reports no usage may still be
    /// compacting.
    void onNoReport(long nowNs) {
        awaitedSinceNs = nowNs;
    }

    boolean awaitsRelease() {
        return awaitedRevision > 0;
    }

    /// The measured or estimated usage, as a fraction of the limit.
    double usedFraction() {
        return usedFraction;
    }

    /// [#usedFraction()] plus what connections and streams have borrowed.
    double usedOrBorrowedFraction() {
        return usedFraction + lastMeasurement.fractionOf(lastMeasurement.borrowedBytes());
    }

    SpaceUsage lastMeasurement() {
        return lastMeasurement;
    }
}
