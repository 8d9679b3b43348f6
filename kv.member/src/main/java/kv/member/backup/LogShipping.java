package kv.member.backup;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.LogFingerprint;
import kv.member.backup.archive.LogPiece;
import kv.store.wal.EncodedEntry;

/// Appends log entries to one backup history, one piece at a time, so that a crash leaves no gap.
/// While the target fails, no entries are buffered; they are read from the log again. Confined to
/// the writer's loop.
final class LogShipping {

    /// The name of this activity in log messages and in [BackupMetrics].
    static final String ACTIVITY = "log";

    private final BackupDependencies dependencies;
    private final HistoryNotes notes;
    private final PendingMoments moments;
    private final RetryBackoff retries;
    private HistoryEnd end;
    private boolean storing;
    private boolean stopped;
    private boolean shipsWithoutDelay = true;
    private long nextPieceNs;
    private long awaitedIndex;
    /// When the next piece without entries is due, by the time of the moments.
    private IdleSchedule idle;
    private CompletableFuture<Void> awaitedStored = CompletableFuture.completedFuture(null);

    LogShipping(BackupDependencies dependencies, HistoryEnd end, HistoryNotes notes,
            PendingMoments moments, RetryBackoff retries) {
        this.dependencies = dependencies;
        this.notes = notes;
        this.end = end;
        this.moments = moments;
        this.retries = retries;
        idle = new IdleSchedule(dependencies.nowMs(), 0);
    }

    HistoryEnd end() {
        return end;
    }

    /// Whether the entries of all moments recorded so far are stored at the target.
    boolean isCaughtUp() {
        return !end.isNew() && end.index() >= moments.newestIndex();
    }

    /// Whether shipping to this history has stopped, so that a history must be selected again.
    boolean isStopped() {
        return stopped;
    }

    void stop() {
        stopped = true;
        awaitedStored.completeExceptionally(
                new IllegalStateException("the history is not continued"));
    }

    /// Has the next piece stored without waiting for the usual interval.
    void makeNextPieceDue() {
        shipsWithoutDelay = true;
    }

    /// Has the backup show that the cluster was idle up to now, if it was.
    void showIdleUntilNow() {
        idle = new IdleSchedule(idle.sinceMs(), moments.completeUntilMs());
    }

    /// Completes when the entries up to an index are stored, and fails if a piece fails.
    CompletableFuture<Void> whenStored(long index) {
        awaitedIndex = index;
        awaitedStored = new CompletableFuture<>();
        if (stopped) {
            stop();
        }
        return awaitedStored;
    }

    /// @param active whether this member's role is active, so that it knows if the cluster is idle
    void turn(long nowNs, boolean active) {
        if (end.index() >= awaitedIndex) {
            awaitedStored.complete(null);
        }
        if (storing || stopped || !retries.mayAttempt(nowNs)) {
            return;
        }
        long last = Math.min(moments.newestIndex(), dependencies.source().durableIndex());
        if (end.isAheadOf(dependencies.nowMs())) {
            stop();
        } else if (end.isNew() || active && isCaughtUp() && needsIdlePiece()) {
            ship(CompletableFuture.completedFuture(idlePiece()));
        } else if (last > end.index()
                && (shipsWithoutDelay || nowNs - nextPieceNs >= 0 || !awaitedStored.isDone())) {
            shipsWithoutDelay = false;
            nextPieceNs = nowNs + TimeUnit.MILLISECONDS.toNanos(intervalMs());
            idle = new IdleSchedule(dependencies.nowMs(), idle.demandedMs());
            ship(dependencies.log()
                    .read(end.index() + 1, last, dependencies.settings().maxPieceBytes())
                    .thenApply(entries -> piece(entries, last)));
        } else if (isCaughtUp()) {
            retries.onSuccess(); // the piece of a failed write may have arrived
        }
    }

    /// The rest of the allowed lag is left for storing the piece, or for an election.
    private long intervalMs() {
        return dependencies.settings().config().maxLagMs() * 2 / 5;
    }

    /// Whether an empty piece is due. An idle cluster stores at least one each hour, which tests
    /// the target and shows other writers that the history is in use.
    boolean needsIdlePiece() {
        long untilMs = moments.completeUntilMs();
        return (untilMs / BackupPiece.HOUR_MS > end.epochHour()
                || idle.isDue(end.moment().timeMs(), untilMs, intervalMs()))
                && dependencies.source().view().appliedIndex() == end.moment().index();
    }

    private LogPiece idlePiece() {
        BackupMoment stored = end.moment();
        return buildPiece(List.of(), end.isNew() ? List.of(stored)
                : List.of(stored, new BackupMoment(stored.index(), stored.revision(),
                        Math.max(moments.completeUntilMs(), stored.timeMs()))));
    }

    private LogPiece piece(List<EncodedEntry> entries, long wanted) {
        if (entries.isEmpty()) {
            stop();
            throw new IllegalStateException(
                    "the log no longer has entry " + (end.index() + 1) + ", which is not stored");
        }
        long last = entries.getLast().index();
        if (last < wanted) {
            makeNextPieceDue();
        }
        return buildPiece(entries, moments.between(end.moment(), last));
    }

    private LogPiece buildPiece(List<EncodedEntry> entries, List<BackupMoment> among) {
        BackupMoment newest = among.getLast();
        BackupPiece.Kind kind = newest.timeMs() / BackupPiece.HOUR_MS == end.epochHour()
                ? BackupPiece.Kind.LOG : BackupPiece.Kind.FIRST_LOG_OF_HOUR;
        BackupPiece piece = new BackupPiece(end.historyId(), kind, end.index() + 1,
                end.index() + entries.size(), newest.revision(), newest.timeMs(),
                LogFingerprint.after(end.fingerprint(), entries));
        return new LogPiece(piece, notes.origin(), among, end.fingerprint(), entries);
    }

    private void ship(CompletableFuture<LogPiece> prepared) {
        storing = true;
        prepared.thenCompose(log -> dependencies.jobs().run(() -> {
            dependencies.archive().writeLog(log);
            return HistoryEnd.after(log);
        })).whenComplete((stored, failure) -> {
            storing = false;
            if (failure == null) {
                end = stored;
                moments.forgetUpTo(stored.index());
                retries.onSuccess();
            } else {
                onFailure(failure);
            }
        });
    }

    private void onFailure(Throwable failure) {
        retries.onFailure(failure);
        awaitedStored.completeExceptionally(failure);
        makeNextPieceDue();
        if (end.isNew()) {
            stop(); // the same outage may have hidden a history that can be continued
        }
    }
}
