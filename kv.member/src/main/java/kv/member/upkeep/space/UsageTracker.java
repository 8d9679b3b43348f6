package kv.member.upkeep.space;

import java.util.concurrent.TimeUnit;

/// Tracks the usage of one limit, minus the space that the last compaction may still release. The
/// usage is measured once the member has released that space. Until then it is estimated from the
/// uncompressed sizes of compaction steps and writes.
final class UsageTracker {

    /// How long the release of space is assumed to take at a member that does not report what it
    /// has released.
    private static final long RELEASE_NS = TimeUnit.MINUTES.toNanos(1);

    private Fill fill;
    private double usage;
    private long writtenBytes;
    /// The revision of the compaction whose space is not released yet; -1 for none.
    private long awaitedRevision;
    private long awaitedSinceNs;
    private boolean waitExtended;

    /// @param usage the used fraction that is assumed until the compaction at `compactRevision` has
    ///     released its space
    /// @param writtenBytes the uncompressed size of all writes so far
    UsageTracker(double usage, long compactRevision, long writtenBytes, long nowNs) {
        this.usage = usage;
        this.writtenBytes = writtenBytes;
        awaitedRevision = compactRevision;
        awaitedSinceNs = nowNs;
    }

    void onMeasurement(Fill measured, long newWrittenBytes, long nowNs) {
        fill = measured;
        if (fill.releasedRevision().isPresent()
                ? fill.releasedRevision().getAsLong() >= awaitedRevision
                : nowNs - awaitedSinceNs >= RELEASE_NS) {
            awaitedRevision = -1;
        }
        double written = fill.shareOf(Math.max(0, newWrittenBytes - writtenBytes));
        usage = awaitsRelease() ? Math.min(fill.share(), usage + written) : fill.share();
        writtenBytes = newWrittenBytes;
    }

    void onStep(long compactRevision, long weightBytes, long nowNs) {
        usage -= fill.shareOf(weightBytes);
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
    double usage() {
        return usage;
    }

    Fill fill() {
        return fill;
    }
}
