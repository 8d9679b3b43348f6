package kv.member.upkeep.space;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import kv.member.log.Log;
import kv.member.upkeep.CompactionSchedule;
import kv.store.mvcc.HistoryWeights;
import kv.store.mvcc.HistoryWeights.Cut;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.ReadView;

/// Compacts the oldest history when a quota or the memory for data is nearly used. Shares are parts
/// of that room.
final class SpaceSchedule implements CompactionSchedule {

    static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Log LOG = Log.of(SpaceSchedule.class);
    /// Below the warnings about quota and memory, which keep their meaning.
    private static final double BEGIN = 0.70;
    private static final double TARGET = 0.55;
    private static final double WARNING = 0.80;
    private static final double KEPT = 0.10;
    private static final double LEAST_GAIN = 0.02;
    /// What exceeds this multiple of the weights is taken by something else, such as leases.
    private static final double MAX_SCALE = 2;
    /// The time that an engine has to release the space of a compaction.
    private static final long RELEASE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /// The pause after a walk, for each version: about fifty times what the walk has taken.
    private static final long REST_NS = 2_000;

    private final Duration retention;
    private final Observed member;
    private List<Walk> walks = List.of();
    private long nextWalkNs;
    private long compactRevision = -1;
    /// Until this time, the space in use may include history that is compacted.
    private long releasedNs;
    /// The revision after which writes have added to the data that the last compaction has left.
    private long grownAfter;
    private boolean warned;

    /// What is observed of a member.
    ///
    /// @param fills returns the fullest quota and the fullest memory of the cluster
    /// @param revisionBefore returns the newest revision that is known to have at least this age
    record Observed(MvccStore store, BooleanSupplier leads, Supplier<List<Fill>> fills,
            ToLongFunction<Duration> revisionBefore) {
    }

    /// @param settled whether the engines have had their time since the last compaction
    private record Walk(Fill fill, HistoryWeights weights, boolean settled) {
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
    public String retentionField() {
        return "compact-period";
    }

    @Override
    public Object retention() {
        return retention;
    }

    @Override
    public long intervalNs() {
        return walks.isEmpty() ? CHECK_NS : STEP_NS;
    }

    @Override
    public void start(long nowNs) {
        nextWalkNs = nowNs;
        releasedNs = nowNs;
    }

    @Override
    public long dueRevision(long nowNs, long revision) {
        observe(nowNs, revision);
        ReadView view = member.store().view();
        if (walks.isEmpty() && nowNs - nextWalkNs >= 0 && !member.store().compacting()) {
            begin(nowNs, revision);
        }
        if (walks.isEmpty() || !walks.stream().allMatch(walk -> walk.weights().step(view))) {
            return 0;
        }
        List<Walk> ended = walks;
        walks = List.of();
        nextWalkNs = nowNs + REST_NS * ended.getFirst().weights().versions();
        return ended.stream().mapToLong(this::choose).max().orElseThrow();
    }

    private void begin(long nowNs, long revision) {
        List<Fill> fills = member.fills().get();
        warned &= fills.stream().anyMatch(fill -> fill.share() >= BEGIN);
        walks = fills.stream().filter(fill -> fill.share() >= BEGIN).map(fill -> new Walk(fill,
                new HistoryWeights(Math.max(compactRevision, 0), newest(revision), grownAfter,
                        fill.rows()), nowNs - releasedNs >= 0)).toList();
    }

    private long newest(long revision) {
        return retention.isZero() ? revision
                : Math.min(revision, member.revisionBefore().applyAsLong(retention));
    }

    /// Returns the revision at which a compaction makes room; 0 if there is none.
    private long choose(Walk walk) {
        HistoryWeights weights = walk.weights();
        double share = walk.fill().share();
        double perByte = Math.min(share / Math.max(1, weights.totalBytes()),
                MAX_SCALE / walk.fill().room().limitBytes());
        double grown = weights.recentBytes() * perByte;
        if (!walk.settled() && grown < (1 - share) / 2) {
            return 0;
        }
        double removable = weights.historyBytes() * perByte - (retention.isZero() ? KEPT : 0);
        Cut cut = weights.oldest(Math.min(share - TARGET, removable) / perByte);
        double left = share - cut.bytes() * perByte;
        if (left >= WARNING && !warned) {
            warned = true;
            LOG.warn("automatic compaction cannot make enough room; writes fail when it is used up",
                    "room", walk.fill().name(), "used-percent", Math.round(100 * share),
                    "needed-percent", Math.round(100 * left), "next-step", "delete keys, "
                            + (retention.isZero() ? "" : "shorten --auto-compaction-retention, ")
                            + "or give the members more of this room");
        }
        if (!walk.settled()) {
            cut = weights.oldest(Math.min(cut.bytes(), 2 * weights.recentBytes()));
        }
        return left < Fill.FULL && cut.bytes() * perByte >= LEAST_GAIN ? cut.revision() : 0;
    }

    /// Notes the compactions of clients and of other leaders too, and the last one before a start.
    @Override
    public void observe(long nowNs, long revision) {
        long compacted = member.store().view().compactRevision();
        boolean changed = compacted != compactRevision;
        if (changed) {
            // Frequent small compactions of a client must not hide that the history grows.
            grownAfter = nowNs - releasedNs >= 0
                    ? revision : Math.min(revision, grownAfter + compacted - compactRevision);
            compactRevision = compacted;
        }
        if (changed || member.store().compacting()) {
            releasedNs = nowNs + RELEASE_NS;
        }
        if (changed || !member.leads().getAsBoolean()) {
            walks = List.of();
        }
    }

    @Override
    public void compacted(long nowNs, long revision) {
        grownAfter = member.store().view().revision();
    }
}
