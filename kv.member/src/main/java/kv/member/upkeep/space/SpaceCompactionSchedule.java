package kv.member.upkeep.space;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import kv.member.log.Log;
import kv.member.upkeep.CompactionSchedule;
import kv.store.engine.HistorySizeEstimate;
import kv.store.mvcc.MvccStore;

/// Compacts the oldest history step by step while a quota or the heap for data is nearly used up.
/// All fractions are of such a limit.
///
/// Memory that clients have borrowed makes steps begin earlier and go further. It does not decide
/// which history is protected, so that a leak of connections cannot remove that history.
final class SpaceCompactionSchedule implements CompactionSchedule {

    static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    static final double TARGET_FRACTION = 0.55;

    private static final Log LOG = Log.of(SpaceCompactionSchedule.class);
    /// The used fraction at which compaction begins. It is below the thresholds of the warnings
    /// about quota and memory, so that these keep their meaning.
    private static final double BEGIN_FRACTION = 0.70;
    private static final double WARNING_FRACTION = 0.80;
    /// The fraction of a limit that is left to the newest history, unless a retention is set.
    private static final double KEPT_HISTORY_FRACTION = 0.10;
    /// A span of revisions that takes this fraction of a limit is heavy. It is compacted only if
    /// the usage would otherwise stay at [#BEGIN_FRACTION] or above.
    private static final double HEAVY_SPAN_FRACTION = 0.05;
    private static final double MIN_GAIN_FRACTION = 0.02;
    /// The pause after a walk of the key index grows by this time for each step of the walk; the
    /// steps are a millisecond apart.
    private static final long PAUSE_PER_WALK_STEP_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Duration retention;
    private final Dependencies member;
    private final Map<String, UsageTracker> trackers = new HashMap<>();
    private List<UsageTracker> tooFull = List.of();
    /// The sizes of the history that the current walk of the key index collects; null between two
    /// walks.
    private HistorySizeEstimate weights;
    private HistorySizeEstimate lastWeights;
    private long nextWalkNs;
    private long compactRevision = -1;
    /// The names of the limits that the log has warned of.
    private final Set<String> warned = new HashSet<>();

    /// What the schedule reads from its member.
    ///
    /// @param usages returns the usage of each reported quota, and of the fullest heap in the
    ///     cluster
    /// @param revisionBefore returns the newest revision that is known to have at least this age
    record Dependencies(MvccStore store, BooleanSupplier leads, Supplier<List<SpaceUsage>> usages,
            ToLongFunction<Duration> revisionBefore) {
    }

    /// @param retention the age of the youngest history that may be removed; zero to keep a fixed
    ///     fraction of the limit for history instead
    SpaceCompactionSchedule(Duration retention, Dependencies member) {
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
        return weights == null ? CHECK_INTERVAL_NS : TimeUnit.MILLISECONDS.toNanos(1);
    }

    @Override
    public void start(long nowNs) {
        nextWalkNs = nowNs;
    }

    @Override
    public long dueRevision(long nowNs, long revision) {
        observe(nowNs, revision);
        if (weights == null && !tooFull.isEmpty() && nowNs - nextWalkNs >= 0) {
            weights = new HistorySizeEstimate(Math.max(0, compactRevision),
                    retention.isZero() ? revision
                            : Math.min(revision, member.revisionBefore().applyAsLong(retention)),
                    member.store().tombstones());
            nextWalkNs = nowNs;
        }
        if (weights == null) {
            return 0;
        }
        if (!member.store().view().weigh(weights)) {
            nextWalkNs += PAUSE_PER_WALK_STEP_NS;
            return 0;
        }
        long due = tooFull.stream().mapToLong(this::chooseStepRevision).max().orElse(0);
        lastWeights = weights;
        weights = null;
        return due;
    }

    /// Returns the revision up to which the next step compacts for one limit; 0 if too little
    /// history may be removed to help.
    private long chooseStepRevision(UsageTracker limit) {
        SpaceUsage fill = limit.lastMeasurement();
        double history = fill.fractionOf(weights.bytesUpTo(Long.MAX_VALUE, fill.countsRows()));
        double removable = history - (retention.isZero() ? KEPT_HISTORY_FRACTION : 0);
        double needed = limit.usedFraction() - Math.max(0, removable);
        if (needed >= WARNING_FRACTION && warned.add(fill.name())) {
            LOG.warn("automatic compaction cannot make enough room; a full voter stops all writes",
                    "room", fill.name(), "used-percent", Math.round(100 * fill.fraction()),
                    "needed-percent", Math.round(100 * needed), "next-step", "delete keys, "
                            + (retention.isZero() ? "" : "shorten --auto-compaction-retention, ")
                            + "or give the members more of this room");
        }
        // An estimated usage may be too high, so it causes the compaction of a heavy span only if
        // writes would fail.
        double heavyFrom = limit.awaitsRelease() && fill.fraction() < SpaceUsage.FULL_FRACTION
                ? SpaceUsage.FULL_FRACTION : BEGIN_FRACTION;
        long revision = 0;
        double step = 0;
        for (int span = 0; span < HistorySizeEstimate.SPAN_COUNT && step < removable; span++) {
            double weight = fill.fractionOf(weights.bytesIn(span, fill.countsRows()));
            if (weight < HEAVY_SPAN_FRACTION
                    ? limit.usedOrBorrowedFraction() - step < TARGET_FRACTION
                    : limit.usedFraction() - step < heavyFrom) {
                break;
            }
            step += weight;
            revision = weight > 0 ? weights.lastRevision(span) : revision;
        }
        return step >= MIN_GAIN_FRACTION
                && Math.min(needed, limit.usedFraction() - step) < SpaceUsage.FULL_FRACTION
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
        List<SpaceUsage> fills = member.store().compacting() ? List.of() : member.usages().get();
        trackers.values().stream().filter(limit -> fills.stream().map(SpaceUsage::name)
                .noneMatch(limit.lastMeasurement().name()::equals))
                .forEach(limit -> limit.onNoReport(nowNs));
        long writtenBytes = member.store().writtenBytes();
        tooFull = fills.stream().map(fill -> {
            UsageTracker limit = trackers.computeIfAbsent(fill.name(),
                    absent -> new UsageTracker(TARGET_FRACTION, compacted, writtenBytes, nowNs));
            limit.onMeasurement(fill, writtenBytes, nowNs);
            return limit;
        }).filter(limit -> limit.usedOrBorrowedFraction() >= BEGIN_FRACTION).toList();
        fills.stream().filter(fill -> fill.fraction() < BEGIN_FRACTION)
                .forEach(fill -> warned.remove(fill.name()));
    }

    @Override
    public void compacted(long nowNs, long revision) {
        trackers.values().forEach(limit -> limit.onCompactionStep(revision,
                lastWeights.bytesUpTo(revision, limit.lastMeasurement().countsRows()), nowNs));
        compactRevision = revision;
    }
}
