package kv.member.upkeep;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageReads;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.store.engine.RowCheck;
import kv.store.wal.SegmentCheck;
import kv.store.wal.WalDirectory;

/// Reads a member's data and its log again and again, slowly, to find damage before a client or a
/// backup does. Damaged data stops the member, as it does in any read. A damaged log is only
/// reported. The loop hands one step at a time to another thread.
public final class FileVerification implements Loop {

    private static final Log LOG = Log.of(FileVerification.class);
    private static final int STEP_BYTES = 1 << 20;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(125);

    private final long intervalNs;
    private final Parts parts;
    private final AtomicBoolean reading = new AtomicBoolean();
    private long nextStepNs = Long.MAX_VALUE;
    private long nextPassNs;
    private volatile Optional<Pass> pass = Optional.empty();
    private volatile Optional<String> damage = Optional.empty();
    private volatile long finishedMs;

    /// What the verification needs from the member.
    ///
    /// @param engine the current one; a snapshot may replace it
    /// @param reads runs its first argument on a thread that may block, and the second instead or
    ///     afterwards if that has to be repeated
    public record Parts(Supplier<StorageReads> engine, WalDirectory log, Clock clock,
            BiConsumer<Runnable, Runnable> reads) {
    }

    private record Pass(RowCheck rows, SegmentCheck segments) {
    }

    /// @param intervalNs from the beginning of one pass to that of the next
    public FileVerification(long intervalNs, Parts parts, MetricRegistry metrics) {
        this.intervalNs = intervalNs;
        this.parts = parts;
        metrics.gauge("kvd_files_verified_timestamp_seconds", "When the latest verification of the"
                + " files has ended; 0 before the first.", Map.of(), () -> finishedMs / 1e3);
        metrics.gauge("kvd_log_damaged", "Whether the verification has found damage in the log.",
                Map.of(), () -> damage.isPresent() ? 1 : 0);
    }

    /// The damage in the log that the latest pass has found. Any thread.
    public Optional<String> damage() {
        return damage;
    }

    @Override
    public int doWork(long nowNs) {
        boolean first = nextStepNs == Long.MAX_VALUE;
        if (!first && nextStepNs - nowNs > 0) {
            return 0;
        }
        if (pass.isEmpty() && (first || nextPassNs - nowNs <= 0)) {
            nextPassNs = nowNs + intervalNs;
            pass = Optional.of(new Pass(new RowCheck(), new SegmentCheck(parts.log())));
        }
        nextStepNs = pass.isPresent() ? nowNs + PAUSE_NS : nextPassNs;
        if (pass.isPresent() && reading.compareAndSet(false, true)) {
            parts.reads().accept(this::step, () -> reading.set(false));
        }
        return 0;
    }

    @Override
    public long nextDeadlineNs() {
        return nextStepNs;
    }

    private void step() {
        pass.filter(now -> !now.rows().step(parts.engine().get(), STEP_BYTES)
                && !now.segments().step(STEP_BYTES)).ifPresent(this::finish);
        reading.set(false);
    }

    private void finish(Pass finished) {
        damage = finished.segments().damage();
        finishedMs = parts.clock().unixMs();
        pass = Optional.empty();
        damage.ifPresentOrElse(
                found -> LOG.warn("the log is damaged", "damage", found,
                        "next-step", "see Corruption checks in docs/maintenance.md"),
                () -> LOG.info("verified the files"));
    }
}
