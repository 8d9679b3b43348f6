package kv.member.backup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import kv.api.report.BackupReport;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.RestoreMark;
import kv.member.backup.role.FollowerRole;
import kv.member.backup.role.LeaderRole;
import kv.member.backup.role.WriterRole;
import kv.member.config.BackupConfig;
import kv.member.config.ClusterState;
import kv.member.config.ServerConfig;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.store.file.FileAccess;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryShare;

/// The loop of the continuous backup, `kvd-backup`. It polls the published state ten times a second
/// and reads entries back from the log, so requests do no work for the backup and never wait for
/// it. No turn of the loop waits for the target.
public final class BackupWriter implements Loop {

    private static final long POLL_INTERVAL_NS =
            TimeUnit.MILLISECONDS.toNanos(PendingMoments.STEP_MS);

    private final BackupDependencies dependencies;
    private final FollowerRole follower;
    private final ByteCountingTarget target;
    private final RandomGenerator random;
    private boolean mayContinueHistory;
    /// Null while this member does not write.
    private BackupTenure tenure;
    private long nextTurnNs;
    private CompletableFuture<Boolean> pendingFlush = CompletableFuture.completedFuture(true);
    private long failuresBeforeFlush;
    private volatile Optional<BackupReport.Follower> followerReport = Optional.empty();

    /// How the backup is written.
    ///
    /// @param maxPieceBytes the memory for the entries of one piece
    /// @param forceNewCluster whether the member was started with `--force-new-cluster`
    /// @param firstStartMs see [FirstBackupStart]
    public record Settings(BackupConfig config, long maxPieceBytes, boolean forceNewCluster,
            Optional<RestoreMark> restoredFrom, long firstStartMs) {

        private static final long MAX_PIECE_BYTES = 8 << 20;

        /// The settings of a member that has a backup.
        ///
        /// @param segmentBytes the size of a segment of its log
        public static Settings of(ServerConfig config, MemberMemory memory, long segmentBytes,
                FileAccess files, long nowMs) {
            // A member that is current does not rebuild its index, so that share is free.
            long pieceBytes = Math.min(MAX_PIECE_BYTES,
                    Math.min(memory.plannedBytes(MemoryShare.RECOVERY) / 2, segmentBytes / 4));
            Path directory = config.member().dataDirectory();
            return new Settings(config.storage().backup().orElseThrow(), pieceBytes,
                    config.cluster().state() == ClusterState.FORCED,
                    RestoreMark.read(files, directory),
                    FirstBackupStart.timeMs(files, directory, nowMs));
        }
    }

    /// The clock, threads and other facilities that the backup writer uses.
    ///
    /// @param random used by this loop alone
    /// @param blockingExecutor runs the calls of the target, at least three at a time
    /// @param wakeup wakes this loop's thread
    public record Environment(Clock clock, RandomGenerator random, MetricRegistry metrics,
            Executor blockingExecutor, Wakeup wakeup) {
    }

    /// @param target is closed by the caller
    public BackupWriter(BackupSource source, FollowerRole follower, BackupTarget target,
            Settings settings, Environment world) {
        this.follower = follower;
        BackupJobRunner jobs = new BackupJobRunner(world.blockingExecutor(), world.wakeup());
        this.target = new ByteCountingTarget(target);
        dependencies = new BackupDependencies(source, new LocalLogReader(source, jobs),
                new BackupArchive(this.target), jobs, world.clock(), settings,
                new BackupMetrics(world.clock(), settings.config()));
        dependencies.metrics().bind(world.metrics(), this.target);
        random = world.random();
        mayContinueHistory = !settings.forceNewCluster();
    }

    /// The backup's metrics and status. Any thread.
    public BackupMetrics metrics() {
        return dependencies.metrics();
    }

    /// The response to the call `/kvd/backup`. Any thread.
    public BackupReport report() {
        BackupReport report = metrics().report();
        return followerReport.map(report::with).orElse(report);
    }

    /// Stores all applied entries without delay, before the member stops. Any thread; one call at a
    /// time.
    ///
    /// @return true when nothing is left for this member to store, false after a failure
    public CompletableFuture<Boolean> flush() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        dependencies.jobs().runOnLoop(() -> {
            pendingFlush = done;
            failuresBeforeFlush = dependencies.metrics().failureCount();
            Optional.ofNullable(tenure).ifPresent(BackupTenure::showIdleUntilNow);
        });
        return done;
    }

    /// Requests a snapshot in the backup, if this member is writing a history. Any thread.
    public void requestSnapshot() {
        dependencies.jobs().runOnLoop(() ->
                Optional.ofNullable(tenure).ifPresent(BackupTenure::requestSnapshot));
    }

    @Override
    public int doWork(long nowNs) {
        final int work = dependencies.jobs().drainResults();
        nextTurnNs = nowNs + POLL_INTERVAL_NS;
        updateRole();
        boolean failed = dependencies.metrics().failureCount() > failuresBeforeFlush;
        if (tenure != null) {
            if (!pendingFlush.isDone() && !failed) {
                tenure.makeNextPieceDue();
            }
            tenure.turn(nowNs);
        }
        boolean stored = tenure == null || tenure.isFullyRestorable();
        if (failed || stored && (tenure == null || !tenure.owesIdlePiece())) {
            pendingFlush.complete(stored);
        }
        return work;
    }

    private void updateRole() {
        BackupSource source = dependencies.source();
        long leading = source.leadingTerm();
        follower.update(dependencies.nowMs());
        if (tenure != null && (tenure.isFinished() || leading != 0 && !tenure.leads(leading))) {
            mayContinueHistory = tenure.mayContinueHistory();
            tenure.stop();
            tenure = null;
        }
        boolean writes = leading != 0 || !follower.hasEnded();
        if (tenure == null && writes) {
            WriterRole role = leading == 0 ? follower
                    : new LeaderRole(leading, source::leadingTerm, () -> source.view().term());
            tenure = new BackupTenure(dependencies, role, random, mayContinueHistory);
        }
        dependencies.metrics().setWriting(writes);
        followerReport = follower.hasEnded() ? Optional.empty()
                : Optional.of(new BackupReport.Follower(!follower.isActive(), tenure.gapEndMs()));
    }

    @Override
    public long nextDeadlineNs() {
        return nextTurnNs;
    }

    @Override
    public void onClose() {
        target.close();
        if (tenure != null) {
            tenure.stop();
        }
        dependencies.jobs().drainResults();
    }
}
