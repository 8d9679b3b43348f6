package kv.member.backup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.RestoreMark;
import kv.member.config.BackupConfig;
import kv.member.config.ClusterState;
import kv.member.config.ServerConfig;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.store.file.FileAccess;
import kv.store.memory.MemberMemory;
import kv.store.memory.Share;

/// The loop of the continuous backup, `kvd-backup`. It polls the published state ten times a second
/// and reads entries back from the log, so requests do no work for the backup and never wait for
/// it. No turn of the loop waits for the target.
public final class BackupWriter implements Loop {

    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(Moments.STEP_MS);

    private final Parts parts;
    private final CountedTarget target;
    private final RandomGenerator random;
    private boolean mayContinue;
    /// Null while another member leads.
    private Term term;
    private long nextNs;
    private CompletableFuture<Boolean> flushed = CompletableFuture.completedFuture(true);
    private long failuresBeforeFlush;

    /// How the backup is written.
    ///
    /// @param pieceBytes the memory for the entries of one piece
    /// @param forced whether the member was started with `--force-new-cluster`
    /// @param firstStartMs see [FirstStart]
    public record Settings(BackupConfig config, long pieceBytes, boolean forced,
            Optional<RestoreMark> restoredFrom, long firstStartMs) {

        private static final long MAX_PIECE_BYTES = 8 << 20;

        /// The settings of a member that has a backup.
        ///
        /// @param segmentBytes the size of a segment of its log
        public static Settings of(ServerConfig config, MemberMemory memory, long segmentBytes,
                FileAccess files, long nowMs) {
            // A member that leads does not rebuild its index, so that share is free.
            long pieceBytes = Math.min(MAX_PIECE_BYTES,
                    Math.min(memory.bytes(Share.RECOVERY) / 2, segmentBytes / 4));
            Path directory = config.member().dataDirectory();
            return new Settings(config.storage().backup().orElseThrow(), pieceBytes,
                    config.cluster().state() == ClusterState.FORCED,
                    RestoreMark.read(files, directory), FirstStart.timeMs(files, directory, nowMs));
        }
    }

    /// The clock, threads and other facilities that the backup writer uses.
    ///
    /// @param random used by this loop alone
    /// @param blocking runs the calls of the target, at least three at a time
    /// @param wakeup wakes this loop's thread
    public record Environment(Clock clock, RandomGenerator random, MetricRegistry metrics,
            Executor blocking, Wakeup wakeup) {
    }

    /// @param target is closed by the caller
    public BackupWriter(
            BackupSource source, BackupTarget target, Settings settings, Environment world) {
        Jobs jobs = new Jobs(world.blocking(), world.wakeup());
        this.target = new CountedTarget(target);
        parts = new Parts(source, new OwnLog(source, jobs), new Archive(this.target), jobs,
                world.clock(), settings,
                new BackupMetrics(world.clock(), settings.config()));
        parts.metrics().bind(world.metrics(), this.target);
        random = world.random();
        mayContinue = !settings.forced();
    }

    /// The backup's metrics and status. Any thread.
    public BackupMetrics metrics() {
        return parts.metrics();
    }

    /// Stores all applied entries without delay, before the member stops. Any thread; one call at a
    /// time.
    ///
    /// @return true when nothing is left for this member to store, false after a failure
    public CompletableFuture<Boolean> flush() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        parts.jobs().onLoop(() -> {
            flushed = done;
            failuresBeforeFlush = parts.metrics().failures();
        });
        return done;
    }

    /// Requests a snapshot in the backup, if this member is writing a history. Any thread.
    public void orderSnapshot() {
        parts.jobs().onLoop(() -> Optional.ofNullable(term).ifPresent(Term::orderSnapshot));
    }

    @Override
    public int doWork(long nowNs) {
        final int work = parts.jobs().turn();
        nextNs = nowNs + STEP_NS;
        followLeadership();
        boolean failed = parts.metrics().failures() > failuresBeforeFlush;
        if (term != null) {
            if (!flushed.isDone() && !failed) {
                term.hurry();
            }
            term.turn(nowNs);
        }
        if (term == null || term.complete()) {
            flushed.complete(true);
        } else if (failed) {
            flushed.complete(false);
        }
        return work;
    }

    private void followLeadership() {
        long leading = parts.source().leadingTerm();
        if (term != null && (term.over() || leading != 0 && leading != term.number())) {
            mayContinue = term.mayContinue();
            term.stop();
            term = null;
        }
        if (term == null && leading != 0) {
            term = new Term(parts, leading, random, mayContinue);
        }
        parts.metrics().leads(leading != 0);
    }

    @Override
    public long nextDeadlineNs() {
        return nextNs;
    }

    @Override
    public void onClose() {
        target.close();
        if (term != null) {
            term.stop();
        }
        parts.jobs().turn();
    }
}
