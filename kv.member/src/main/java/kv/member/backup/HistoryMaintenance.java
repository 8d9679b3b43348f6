package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.StorageException;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.log.Log;

/// Maintains one backup history in periodic rounds: lists the catalog, checks that the history is
/// restorable, withdraws the snapshots of contradicted members, stores a snapshot if one is due,
/// and deletes expired pieces. Each round starts from a listing of the target, so it also notices
/// lost objects. Confined to the writer's loop.
final class HistoryMaintenance {

    /// The name of this activity in log messages and in [BackupMetrics].
    static final String ACTIVITY = "snapshots and retention";
    private static final Log LOG = Log.of(HistoryMaintenance.class);
    private static final long MAX_ROUND_INTERVAL_MS = TimeUnit.MINUTES.toMillis(10);
    private static final long MAX_RETRY_MS = TimeUnit.MINUTES.toMillis(1);

    private final BackupDependencies dependencies;
    private final LogShipping shipping;
    private final RetryBackoff retries;
    private final SnapshotWithdrawals withdrawals;
    private final HistoryNotes notes;
    private final RestorabilityCheck restorability;
    private final Map<BackupPiece, Boolean> intactBySnapshot = new ConcurrentHashMap<>();
    private boolean foundForeignPieces;
    private boolean snapshotRequested;
    private boolean roundRunning;
    private long nextRoundNs;
    private volatile boolean stopped;

    HistoryMaintenance(BackupDependencies dependencies, LogShipping shipping, HistoryNotes notes) {
        this.dependencies = dependencies;
        this.shipping = shipping;
        this.notes = notes;
        withdrawals = new SnapshotWithdrawals(dependencies);
        long maxRetryMs = Math.min(roundIntervalMs(), MAX_RETRY_MS);
        retries = new RetryBackoff(dependencies, ACTIVITY, maxRetryMs);
        restorability =
                new RestorabilityCheck(dependencies, notes, maxRetryMs, this::makeNextRoundDue);
        makeNextRoundDue();
    }

    private long roundIntervalMs() {
        return Math.min(MAX_ROUND_INTERVAL_MS,
                dependencies.settings().config().snapshotIntervalMs() / 2);
    }

    RestorabilityCheck restorability() {
        return restorability;
    }

    /// Whether a copy of this cluster writes to the history too.
    boolean foundForeignPieces() {
        return foundForeignPieces;
    }

    void requestSnapshot() {
        snapshotRequested = true;
        makeNextRoundDue();
    }

    /// Has the next maintenance round start without waiting for the usual interval.
    private void makeNextRoundDue() {
        nextRoundNs = dependencies.clock().nowNs();
    }

    /// Cancels the snapshot that is being stored.
    void stop() {
        stopped = true;
    }

    void turn(long nowNs) {
        restorability.turn(nowNs, shipping.end().index());
        if (roundRunning || nowNs - nextRoundNs < 0 && !withdrawals.isDue()
                || !retries.mayAttempt(nowNs)) {
            return;
        }
        roundRunning = true;
        nextRoundNs = nowNs + TimeUnit.MILLISECONDS.toNanos(roundIntervalMs());
        HistoryEnd end = shipping.end();
        dependencies.jobs().run(dependencies.archive()::catalog)
                .thenCompose(catalog -> runRound(catalog, end)).whenComplete((nothing, failure) -> {
                    roundRunning = false;
                    if (failure == null) {
                        retries.onSuccess();
                    } else if (failure.getCause() instanceof StorageException damaged) {
                        dependencies.jobs().runOnLoop(() -> {
                            throw damaged; // stops the member, which a future would not
                        });
                    } else if (!stopped) {
                        retries.onFailure(failure);
                        makeNextRoundDue();
                    }
                });
    }

    /// @param end the stored end of the history before the catalog was listed
    private CompletableFuture<Void> runRound(List<BackupHistory> catalog, HistoryEnd end) {
        Optional<BackupHistory> own = catalog.stream().filter(history -> !history.logs().isEmpty()
                && history.id().equals(end.historyId())).findFirst();
        if (own.isEmpty()) {
            shipping.stop();
            throw new IllegalStateException(
                    "history " + end.historyId() + " has vanished from the target");
        }
        return check(own.get(), end).thenCompose(done -> checkDataDiffers()).thenCompose(differs ->
                withdrawals.update(catalog, own.get()).thenCompose(changed -> {
                    if (changed) {
                        makeNextRoundDue(); // the next round sees the change in the catalog
                    }
                    return changed || differs || wouldBeWithdrawn() ? completedFuture(null)
                            : withdrawals.distrustsNewestSnapshot(own.get()).thenCompose(doubted ->
                                    snapshotAndDelete(catalog, own.get(), doubted));
                }));
    }

    /// Whether a snapshot of the current state would be withdrawn at once. A member that is no
    /// longer contradicted must first apply another entry.
    private boolean wouldBeWithdrawn() {
        return dependencies.source().verdicts().isContradictedAt(
                dependencies.source().origin().memberId(),
                dependencies.source().view().appliedIndex());
    }

    private CompletableFuture<Void> check(BackupHistory own, HistoryEnd end) {
        long after = restorability.listedUpToIndex(own);
        return dependencies.jobs().run(() -> dependencies.archive().listSince(own, after))
                .thenCompose(recent -> new ForeignPieceDetector(dependencies)
                        .hasForeignPieces(recent).thenCompose(found -> {
                            foundForeignPieces = found;
                            if (found) {
                                shipping.stop();
                                throw new IllegalStateException(
                                        "a copy of this cluster writes to history " + own.id());
                            }
                            return restorability.check(own, recent, end.index());
                        }));
    }

    /// Checks whether the local data differs from that of the other members. If so, this member
    /// must not store a snapshot, nor delete older ones: it may have stored the newest one after
    /// the damage. Its log still equals that of the others.
    private CompletableFuture<Boolean> checkDataDiffers() {
        CompletableFuture<Boolean> comparison = dependencies.source().checkDataDiffers();
        return dependencies.jobs().completeOnLoop(comparison).thenApply(differs -> {
            dependencies.metrics().setDataDiffers(differs);
            if (differs) {
                LOG.warn("the backup gets no snapshots and loses none, because the data of this"
                        + " member differs from that of the others",
                        "next-step", "see Members differ in docs/recovery.md");
            }
            return differs;
        });
    }

    private CompletableFuture<Void> snapshotAndDelete(
            List<BackupHistory> catalog, BackupHistory own, boolean doubted) {
        var retention = new BackupRetention(
                dependencies.archive(), notes.origin(), dependencies.nowMs(), intactBySnapshot);
        boolean wanted = snapshotRequested || doubted || !restorability.isRestorable()
                || isSnapshotDue(own.snapshots().getLast());
        CompletableFuture<Void> stored =
                wanted && !stopped ? storeSnapshot() : completedFuture(null);
        // Delete expired pieces even if storing has failed, because the target may be full.
        return stored.handle((done, e) -> null).thenCompose(done -> dependencies.jobs().run(() -> {
            retention.apply(catalog, own);
            return null;
        })).thenCompose(result -> {
            notes.checkedSnapshot().filter(retention::isDamaged)
                    .filter(piece -> restorability.isRestorable()).ifPresent(snapshot -> {
                        restorability.markBroken(snapshot, "its newest snapshot is damaged");
                        makeNextRoundDue();
                    });
            return stored;
        });
    }

    private boolean isSnapshotDue(BackupPiece newest) {
        return dependencies.nowMs() - newest.timeMs()
                >= dependencies.settings().config().snapshotIntervalMs()
                && dependencies.source().view().appliedIndex() > newest.lastIndex();
    }

    /// Stores a snapshot after the log up to its index is stored, so that a history always ends
    /// with a log piece.
    private CompletableFuture<Void> storeSnapshot() {
        String history = shipping.end().historyId();
        return dependencies.jobs().completeOnLoop(dependencies.source().snapshot())
                .thenCompose(snapshot -> {
                    SnapshotUpload upload = new SnapshotUpload(dependencies, snapshot,
                            notes.origin(), shipping.end().moment().timeMs(), () -> stopped);
                    return shipping.whenStored(upload.index())
                            .thenCompose(done -> dependencies.log().fingerprintAt(upload.index()))
                            .thenCompose(print ->
                                    dependencies.jobs().run(() -> upload.store(history, print)))
                            .whenComplete((piece, failure) -> upload.close());
                }).thenCompose(piece -> restorability.verifyNewSnapshot(piece).thenRun(() -> {
                    snapshotRequested = false;
                    intactBySnapshot.remove(piece);
                    LOG.info("stored a snapshot in the backup", "history", history,
                            "snapshot-index", piece.lastIndex(), "revision", piece.revision());
                }));
    }
}
