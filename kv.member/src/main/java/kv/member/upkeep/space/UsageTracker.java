package kv.member.upkeep.space;

import java.util.concurrent.TimeUnit;

/// Follows the usage of one limit, and judges the steps by it. Amounts are shares of that limit.
final class UsageTracker {

    /// Near writes, a smaller fall may only mean that the engine has compressed them.
    static final double NOISE = 0.005;
    /// An engine syncs writes, and normally releases space, within this time.
    static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    /// An engine releases space in several parts, and other members report every four seconds.
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(10);

    private final long createdNs;
    private Fill fill;
    /// The usage by the weights of steps and writes. Infinite when the last step has been judged.
    private double expected;
    /// Whether there were writes since a minute before the last step.
    private boolean nearWrites;
    /// The measured usage at the last step. Infinite before the first.
    private double atStep = Double.POSITIVE_INFINITY;
    /// The usage at the last step plus the weight of later writes. More than that comes from the
    /// step's own deletions, which shrink when the engine syncs them.
    private double ceiling = Double.POSITIVE_INFINITY;
    private double highest;
    private double largestFall;
    private long fellNs;
    private long wroteNs;
    private long writtenBytes;

    /// @param expected the usage that an earlier compaction may leave; assumed for up to a minute
    UsageTracker(double expected, long nowNs) {
        this.expected = expected;
        createdNs = nowNs;
    }

    /// @param totalBytes the weight of all writes so far
    void onMeasurement(Fill measured, long totalBytes, long nowNs) {
        if (fill == null || totalBytes != writtenBytes) {
            double added = fill == null ? 0 : fill.shareOf(Math.max(0, totalBytes - writtenBytes));
            expected += added;
            ceiling += added;
            writtenBytes = totalBytes;
            nearWrites = true;
            wroteNs = nowNs;
        }
        fill = measured;
        highest = Math.max(highest, Math.min(fill.share(), ceiling));
        if (highest - fill.share() > largestFall) {
            largestFall = highest - fill.share();
            fellNs = nowNs;
        }
        boolean released = largestFall > (nearWrites ? NOISE : 0)
                && (nowNs - fellNs >= SETTLE_NS || fill.share() >= atStep);
        // The last writes before NOSPACE may have hidden the fall. One more step shows the truth.
        boolean hidden = nearWrites && fill.share() >= Fill.FULL && nowNs - wroteNs >= MINUTE_NS;
        boolean outdated = Double.isInfinite(atStep) && nowNs - createdNs >= MINUTE_NS;
        expected = released || hidden || outdated ? Double.POSITIVE_INFINITY : expected;
    }

    void onStep(long weightBytes, long nowNs) {
        expected = usage() - fill.shareOf(weightBytes);
        nearWrites = nowNs - wroteNs < MINUTE_NS;
        atStep = fill.share();
        ceiling = atStep;
        highest = atStep;
        largestFall = 0;
    }

    /// The measured usage, less what the engine may still release.
    double usage() {
        return Math.min(fill.share(), expected);
    }

    Fill fill() {
        return fill;
    }
}
