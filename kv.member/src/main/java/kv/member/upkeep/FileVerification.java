package kv.member.upkeep;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.store.engine.RowScrubber;
import kv.store.mvcc.ReadView;
import kv.store.wal.SegmentScrubber;
import kv.store.wal.WalDirectory;

/// Scrubs a member's data and log: reads them again and again, slowly, to find damage before a
/// client or a backup does. Damaged data stops the member, as it does in any read. A damaged log is
/// only reported. The loop submits one step at a time to another thread.
public final class FileVerification implements Loop {

    private static final Log LOG = Log.of(FileVerification.class);
    private static final int MIN_STEP_BYTES = 1 << 20;
    /// A shorter interval makes passes more frequent, but not faster.
    private static final long MIN_PACED_INTERVAL_NS = TimeUnit.DAYS.toNanos(1);
    private static final long STEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /// The delay of the first pass, because a member that has just started needs its disk to catch
    /// up.
    private static final long START_DELAY_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int STEPS_PER_SAVE = 60;

    private final long intervalNs;
    private final Dependencies dependencies;
    private final VerificationPositionFile positionFile;
    private final AtomicBoolean stepRunning = new AtomicBoolean();
    private long nextStepNs = Long.MAX_VALUE;
    private long nextPassNs;
    /// The pass in progress; null before its first step. Only the steps use this field and the
    /// next.
    private Pass pass;
    private int stepCount;
    private volatile boolean passRunning;
    private volatile Optional<String> logDamage = Optional.empty();
    private volatile long finishedUnixMs;

    /// What the verification needs from the member.
    ///
    /// @param view returns the newest state
    /// @param readRunner runs a step (its first argument) on a thread that may block. If the step
    ///     is refused or has to be repeated, it runs the second argument
    /// @param memoryBytes the most heap that a pass may hold
    /// @param storedBytes returns the space in use in the storage engine
    public record Dependencies(Supplier<ReadView> view, Path dataDirectory, WalDirectory log,
            Clock clock, BiConsumer<Runnable, Runnable> readRunner, long memoryBytes,
            LongSupplier storedBytes) {
    }

    private record Pass(RowScrubber rows, SegmentScrubber segments) {
    }

    /// @param intervalNs the time from the beginning of one pass over the files to that of the next
    public FileVerification(long intervalNs, Dependencies dependencies, MetricRegistry metrics) {
        this.intervalNs = intervalNs;
        this.dependencies = dependencies;
        positionFile = new VerificationPositionFile(dependencies.log().files(),
                dependencies.dataDirectory());
        metrics.gauge("kvd_files_verified_timestamp_seconds", "When the latest verification of the"
                + " files has ended; 0 before the first.", Map.of(), () -> finishedUnixMs / 1e3);
        metrics.gauge("kvd_log_damaged", "Whether the verification has found damage in the log.",
                Map.of(), () -> logDamage.isPresent() ? 1 : 0);
    }

    /// The damage in the log that the latest pass has found. Any thread.
    public Optional<String> logDamage() {
        return logDamage;
    }

    @Override
    public int doWork(long nowNs) {
        if (nextStepNs == Long.MAX_VALUE) {
            nextStepNs = nowNs + Math.min(intervalNs, START_DELAY_NS);
            nextPassNs = nextStepNs;
        }
        if (nextStepNs - nowNs > 0) {
            return 0;
        }
        if (!passRunning && nextPassNs - nowNs <= 0) {
            nextPassNs = nowNs + intervalNs;
            passRunning = true;
        }
        nextStepNs = passRunning ? nowNs + STEP_INTERVAL_NS : nextPassNs;
        if (passRunning && stepRunning.compareAndSet(false, true)) {
            dependencies.readRunner().accept(this::step, () -> stepRunning.set(false));
        }
        return 0;
    }

    @Override
    public long nextDeadlineNs() {
        return nextStepNs;
    }

    private void step() {
        if (passRunning) {
            advance(dependencies.view().get());
        }
        stepRunning.set(false);
    }

    private void advance(ReadView view) {
        if (pass == null) {
            RowScrubber rows = positionFile.read(dependencies.memoryBytes())
                    .orElseGet(() -> new RowScrubber(view.revision(), dependencies.memoryBytes()));
            pass = new Pass(rows, new SegmentScrubber(dependencies.log()));
            stepCount = 0;
        }
        int stepBytes = stepBytes(view);
        if (!view.verify(pass.rows(), stepBytes) && !pass.segments().step(stepBytes)) {
            finishPass();
        } else if (++stepCount % STEPS_PER_SAVE == 0) {
            positionFile.write(pass.rows());
        }
    }

    /// Aims to end a pass in half of the interval. The other half is left for what the estimate
    /// lacks: the log, old versions of small rows, and the effect of compression.
    private int stepBytes(ReadView view) {
        long steps = Math.max(intervalNs, MIN_PACED_INTERVAL_NS) / 2 / STEP_INTERVAL_NS;
        long passBytes =
                RowScrubber.costBytes(view.keyCount(), dependencies.storedBytes().getAsLong());
        return Math.clamp(passBytes / steps, MIN_STEP_BYTES, Integer.MAX_VALUE);
    }

    private void finishPass() {
        positionFile.delete();
        logDamage = pass.segments().damage();
        finishedUnixMs = dependencies.clock().unixMs();
        pass = null;
        passRunning = false;
        logDamage.ifPresentOrElse(
                found -> LOG.warn("the log is damaged", "damage", found,
                        "next-step", "see Corruption checks in docs/maintenance.md"),
                () -> LOG.info("verified the files"));
    }
}
