package kv.member.upkeep.space;

import java.util.concurrent.TimeUnit;

/// The usage of one limit, less what the last compaction may still release. It is measured once the
/// member has released that space, and until then estimated from the weights of steps and writes.
final class UsageTracker {

    /// The wait for a member that does not report what it has released.
    private static final long RELEASE_NS = TimeUnit.MINUTES.toNanos(1);

    private Fill fill;
    private double usage;
    private long writtenBytes;
    /// The compaction whose release is awaited; -1 for none.
    private long awaitedRevision;
    private long awaitedSinceNs;
    private boolean waitExtended;

    /// @param usage assumed until the compaction at `compactRevision` is released
    /// @param writtenBytes the weight of all writes so far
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

    /// The wait is extended only once, or a client's frequent compactions would make it endless.
    void onOtherCompaction(long compactRevision) {
        awaitedRevision = waitExtended ? awaitedRevision : compactRevision;
        waitExtended = true;
    }

    /// A member that reports nothing may still be compacting, so its minute has not begun.
    void onNoReport(long nowNs) {
        awaitedSinceNs = nowNs;
    }

    boolean awaitsRelease() {
        return awaitedRevision > 0;
    }

    /// As a share of the limit.
    double usage() {
        return usage;
    }

    Fill fill() {
        return fill;
    }
}
