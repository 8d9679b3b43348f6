package kv.member.upkeep;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/// Keeps the history of one period. Records the revision at each check; the oldest record is the
/// revision of one period ago.
public final class PeriodicSchedule implements CompactionSchedule {

    private static final long LONGEST_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);
    private static final int CHECKS = 10;

    /// Minimum interval between two checks, so that a very short period does not occupy the thread.
    private static final long SHORTEST_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final long periodNs;
    private final long compactionNs;
    private final long checkNs;
    private final ArrayDeque<Long> samples = new ArrayDeque<>();
    private long waitNs;
    private long lastNs;
    private long lastRevision;

    /// @param period how much history is kept
    /// @throws IllegalArgumentException if the period is not positive
    public PeriodicSchedule(Duration period) {
        if (!period.isPositive()) {
            throw new IllegalArgumentException("period must be positive: " + period);
        }
        periodNs = period.toNanos();
        compactionNs = Math.min(periodNs, LONGEST_INTERVAL_NS);
        checkNs = Math.max(compactionNs / CHECKS, SHORTEST_CHECK_NS);
        waitNs = periodNs;
    }

    @Override
    public String mode() {
        return "periodic";
    }

    @Override
    public Object retention() {
        return Duration.ofNanos(periodNs);
    }

    @Override
    public long intervalNs() {
        return checkNs;
    }

    @Override
    public void start(long nowNs) {
        lastNs = nowNs;
    }

    /// Returns the revision of one period ago when a compaction is due. Only the first compaction
    /// waits for the full period. After the first attempt, successful or not, a shorter interval
    /// applies, so a failed attempt is repeated at the next check.
    @Override
    public long dueRevision(long nowNs, long revision) {
        long oldest = samples.getFirst();
        if (nowNs - lastNs < waitNs || oldest == lastRevision) {
            return 0;
        }
        waitNs = compactionNs;
        return oldest;
    }

    @Override
    public void observe(long nowNs, long revision) {
        samples.add(revision);
        if (samples.size() > periodNs / checkNs + 1) {
            samples.remove();
        }
    }

    @Override
    public void compacted(long nowNs, long revision) {
        lastNs = nowNs;
        lastRevision = revision;
    }
}
