package kv.member.upkeep;

import java.util.concurrent.TimeUnit;

/// Compacts all revisions except a number of the newest ones.
public final class RevisionSchedule implements CompactionSchedule {

    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);

    private final long revisions;
    private long lastRevision;

    /// @param revisions how many revisions before the current one are kept
    /// @throws IllegalArgumentException when the number is not positive
    public RevisionSchedule(long revisions) {
        if (revisions <= 0) {
            throw new IllegalArgumentException("retention must be positive: " + revisions);
        }
        this.revisions = revisions;
    }

    @Override
    public String mode() {
        return "revision";
    }

    @Override
    public String retentionField() {
        return "revision-compaction-retention";
    }

    @Override
    public Object retention() {
        return revisions;
    }

    @Override
    public long intervalNs() {
        return INTERVAL_NS;
    }

    @Override
    public void start(long nowNs) {
        // nothing to do: the first check follows after one interval
    }

    @Override
    public long dueRevision(long nowNs, long revision) {
        long due = revision - revisions;
        return due == lastRevision ? 0 : Math.max(due, 0);
    }

    @Override
    public void observe(long nowNs, long revision) {
        // not needed: only the current revision counts
    }

    @Override
    public void compacted(long nowNs, long revision) {
        lastRevision = revision;
    }
}
