package kv.member.upkeep.space;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import kv.member.log.Log;
import kv.member.upkeep.CompactionSchedule;
import kv.store.engine.HistoryWeights;
import kv.store.mvcc.MvccStore;

/// Compacts the oldest history step by step while a quota or the heap for data is nearly used up.
/// All fractions are of such a limit.
final class SpaceSchedule implements CompactionSchedule {

    static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    static final double TARGET = 0.55;

    private static final Log LOG = Log.of(SpaceSchedule.class);
    /// The used fraction at which compaction begins. It is below the thresholds of the warnings
    /// about quota and memory, so that these keep their meaning.
    private static final double BEGIN = 0.70;
    private static final double WARNING = 0.80;
    /// The fraction of a limit that is left to the newest history, unless a retention is set.
    private static final double KEPT = 0.10;
    /// A span of revisions that takes this fraction of a limit is heavy. It is compacted only if
    /// the usage would otherwise stay at [#BEGIN] or above.
    private static final double HEAVY = 0.05;
    private static final double LEAST_GAIN = 0.02;
    /// The pause after a walk of the key index grows by this time for each step of the walk; the
    /// steps are a millisecond apart.
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Duration retention;
    private final Observed member;
    private final Map<String, UsageTracker> trackers = new HashMap<>();
    private List<UsageTracker> tooFull = List.of();
    /// The sizes of the history that the current walk of the key index collects; null between two
    /// walks.
    private HistoryWeights weights;
    private HistoryWeights lastWeights;
    private long nextWalkNs;
    private long compactRevision = -1;
    private boolean warned;

    /// What the schedule reads from its member.
    ///
    /// @param fills returns the usage of each reported quota, and of the fullest heap in the
    ///     cluster
    /// @param revisionBefore returns the newest revision that is known to have at least this age
    record Observed(MvccStore store, BooleanSupplier leads, Supplier<List<Fill>> fills,
            ToLongFunction<Duration> revisionBefore) {
    }

    /// @param retention the age of the youngest history that may be removed; zero to keep a fixed
    ///     fraction of the limit for history instead
    SpaceSchedule(Duration retention, Observed member) {
        this.retention = retention;
        this.member = member;
    }

    @Override
    public String mode() {
        return "space";
    }

    @Override
    public Object retention() {
        return retention;
    }

    @Override
    public long intervalNs() {
        return weights == null ? CHECK_NS : TimeUnit.MILLISECONDS.toNanos(1);
    }

    @Override
    public void start(long nowNs) {
        nextWalkNs = nowNs;
    }

    @Override
    public long dueRevision(long nowNs, long revision) {
        observe(nowNs, revision);
        if (weights == null && !tooFull.isEmpty() && nowNs - nextWalkNs >= 0) {
            weights = new HistoryWeights(Math.max(0, compactRevision), retention.isZero() ? revision
                    : Math.min(revision, member.revisionBefore().applyAsLong(retention)),
                    member.store().tombstones());
            nextWalkNs = nowNs;
        }
        if (weights == null) {
            return 0;
        }
        if (!member.store().view().weigh(weights)) {
            nextWalkNs += REST_NS;
            return 0;
        }
        long due = tooFull.stream().mapToLong(this::chooseStep).max().orElse(0);
        lastWeights = weights;
        weights = null;
        return due;
    }

    /// Returns the revision up to which the next step compacts for one limit; 0 if too little
    /// history may be removed to help.
    private long chooseStep(UsageTracker limit) {
        Fill fill = limit.fill();
        double history = fill.shareOf(weights.bytesUpTo(Long.MAX_VALUE, fill.rows()));
        double removable = history - (retention.isZero() ? KEPT : 0);
        double needed = limit.usage() - Math.max(0, removable);
        if (needed >= WARNING && !warned) {
            warned = true;
            LOG.warn("automatic compaction cannot make enough room; writes fail when it is used up",
                    "room", fill.name(), "used-percent", Math.round(100 * fill.share()),
                    "needed-percent", Math.round(100 * needed), "next-step", "delete keys, "
                            + (retention.isZero() ? "" : "shorten --auto-compaction-retention, ")
                            + "or give the members more of this room");
        }
        // An estimated usage may be too high, so it causes the compaction of a heavy span only if
        // writes would fail.
        double heavyFrom = limit.awaitsRelease() && fill.share() < Fill.FULL ? Fill.FULL : BEGIN;
        long revision = 0;
        double step = 0;
        for (int span = 0; span < HistoryWeights.SPANS && step < removable; span++) {
            double weight = fill.shareOf(weights.bytesIn(span, fill.rows()));
            if (limit.usage() - step < (weight < HEAVY ? TARGET : heavyFrom)) {
                break;
            }
            step += weight;
            revision = weight > 0 ? weights.lastRevision(span) : revision;
        }
        return step >= LEAST_GAIN && Math.min(needed, limit.usage() - step) < Fill.FULL
                ? revision : 0;
    }

    @Override
    public void observe(long nowNs, long revision) {
        long compacted = member.store().view().compactRevision();
        boolean leads = member.leads().getAsBoolean();
        if (!leads || compacted != compactRevision) {
            // The size of a compaction that this schedule has not started is unknown, so only the
            // trackers that await a release are kept.
            trackers.values().removeIf(limit -> !leads || !limit.awaitsRelease());
            trackers.values().forEach(limit -> limit.onOtherCompaction(compacted));
            compactRevision = compacted;
            weights = null;
        }
        List<Fill> fills = member.store().compacting() ? List.of() : member.fills().get();
        trackers.values().stream().filter(limit -> fills.stream().map(Fill::name)
                .noneMatch(limit.fill().name()::equals)).forEach(limit -> limit.onNoReport(nowNs));
        long writtenBytes = member.store().writtenBytes();
        tooFull = fills.stream().map(fill -> {
            UsageTracker limit = trackers.computeIfAbsent(
                    fill.name(), _ -> new UsageTracker(TARGET, compacted, writtenBytes, nowNs));
            limit.onMeasurement(fill, writtenBytes, nowNs);
            return limit;
        }).filter(limit -> limit.usage() >= BEGIN).toList();
        warned &= fills.isEmpty() || fills.stream().anyMatch(fill -> fill.share() >= BEGIN);
    }

    @Override
    public void compacted(long nowNs, long revision) {
        trackers.values().forEach(limit -> limit.onStep(
                revision, lastWeights.bytesUpTo(revision, limit.fill().rows()), nowNs));
        compactRevision = revision;
    }
}
