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

/// Compacts steps of the oldest history while a limit is nearly used. Shares are parts of a limit.
final class SpaceSchedule implements CompactionSchedule {

    static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    static final double TARGET = 0.55;

    private static final Log LOG = Log.of(SpaceSchedule.class);
    /// Below the warnings about quota and memory, which keep their meaning.
    private static final double BEGIN = 0.70;
    private static final double WARNING = 0.80;
    /// The newest history that stays, unless a retention is set.
    private static final double KEPT = 0.10;
    /// A step passes a span of this weight only if the usage would otherwise stay at [#BEGIN].
    private static final double HEAVY = 0.05;
    private static final double LEAST_GAIN = 0.02;
    /// The pause after a walk of the key index, for each millisecond that the walk has worked.
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Duration retention;
    private final Observed member;
    private final Map<String, UsageTracker> trackers = new HashMap<>();
    private List<UsageTracker> tooFull = List.of();
    /// Null between two walks.
    private HistoryWeights weights;
    private HistoryWeights lastWeights;
    private long nextWalkNs;
    private long compactRevision = -1;
    private boolean warned;

    /// What is observed of a member.
    ///
    /// @param fills returns the reported quotas and the fullest memory of the cluster
    /// @param revisionBefore returns the newest revision that is known to have at least this age
    record Observed(MvccStore store, BooleanSupplier leads, Supplier<List<Fill>> fills,
            ToLongFunction<Duration> revisionBefore) {
    }

    /// @param retention the age of the youngest history that may be removed; zero to keep a share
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

    /// Returns the revision of the next step for one limit; 0 if a floor forbids any.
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
        // An estimate may be too high, so it costs a heavy revision only if writes would fail.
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
            // The weight of another's compaction is unknown, so only trackers that wait go on.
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
