package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.StorageException;
import kv.member.backup.archive.BackupHistory;
import kv.member.log.Log;

/// Maintains one backup history in periodic rounds: lists the catalog, checks that the history is
/// restorable, withdraws the snapshots of contradicted members, stores a snapshot if one is due,
/// and deletes expired pieces. Each round starts from a listing of the target, so it also notices
/// lost objects. Confined to the writer's loop.
final class HistoryMaintenance {

    /// The name of this activity in log messages and in [BackupMetrics].
    static final String ACTIVITY = "snapshots";
    private static final Log LOG = Log.of(HistoryMaintenance.class);
    private static final long MAX_ROUND_INTERVAL_MS = TimeUnit.MINUTES.toMillis(10);
    private static final long MAX_RETRY_MS = TimeUnit.MINUTES.toMillis(1);

    private final BackupDependencies dependencies;
    private final LogShipping shipping;
    private final RetryBackoff retries;
    private final SnapshotWithdrawals withdrawals;
    private final HistoryNotes notes;
    private final RestorabilityCheck restorability;
    private final HistorySnapshots snapshots;
    private final HistoryCleanUp cleanUp;
    private boolean foundForeignPieces;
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
        snapshots = new HistorySnapshots(dependencies, shipping, notes, restorability);
        cleanUp = new HistoryCleanUp(dependencies, notes);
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

    /// Also ends the pauses of failed steps, because the operator may have repaired the target.
    void requestSnapshot() {
        snapshots.request();
        restorability.endPause();
        cleanUp.endPause();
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
        return listRecent(own.get()).thenCompose(recent -> {
            CompletableFuture<Void> checked = restorability.check(own.get(), recent, end.index());
            // A withdrawal must not wait until the newest snapshot can be read.
            return checked.exceptionally(failure -> null)
                    .thenCompose(done -> compareAndWithdraw(catalog, own.get()))
                    .thenCombine(checked, (mayContinue, done) -> mayContinue);
        }).thenCompose(mayContinue -> !mayContinue ? completedFuture(null)
                : withdrawals.distrustsNewestSnapshot(own.get()).thenCompose(doubted ->
                        snapshotAndDelete(catalog, own.get(), doubted)));
    }

    /// @return whether this round may store and delete snapshots
    private CompletableFuture<Boolean> compareAndWithdraw(
            List<BackupHistory> catalog, BackupHistory own) {
        return checkDataDiffers().thenCompose(differs ->
                withdrawals.update(catalog, own).thenApply(changed -> {
                    if (changed) {
                        makeNextRoundDue(); // the next round sees the change in the catalog
                    }
                    return !changed && !differs && !wouldBeWithdrawn();
                }));
    }

    /// Whether a snapshot of the current state would be withdrawn at once. A member that is no
    /// longer contradicted must first apply another entry.
    private boolean wouldBeWithdrawn() {
        return dependencies.source().verdicts().isContradictedAt(
                dependencies.source().origin().memberId(),
                dependencies.source().view().appliedIndex());
    }

    /// Lists the pieces that no round has seen yet, and fails if a copy of the cluster wrote any.
    private CompletableFuture<BackupHistory> listRecent(BackupHistory own) {
        long after = restorability.listedUpToIndex(own);
        return dependencies.jobs().run(() -> dependencies.archive().listSince(own, after))
                .thenCompose(recent -> new ForeignPieceDetector(dependencies)
                        .hasForeignPieces(recent).thenApply(found -> {
                            foundForeignPieces = found;
                            if (found) {
                                shipping.stop();
                                throw new IllegalStateException(
                                        "a copy of this cluster writes to history " + own.id());
                            }
                            return recent;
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
        long listedMs = dependencies.nowMs();
        if (stopped || !doubted && !snapshots.isDue(own)) {
            return deleteExpired(catalog, own, listedMs);
        }
        CompletableFuture<Void> stored =
                snapshots.store(() -> stopped).thenAccept(cleanUp::onSnapshotStored);
        // Delete expired pieces even if storing has failed, because the target may be full.
        // Compare the members again before that, because a large upload takes hours.
        return stored.exceptionally(failure -> null).thenCompose(done -> checkDataDiffers())
                .thenCompose(differs -> differs || withdrawals.isDue() ? completedFuture(null)
                        : deleteExpired(catalog, own, listedMs))
                .thenCompose(done -> stored);
    }

    private CompletableFuture<Void> deleteExpired(
            List<BackupHistory> catalog, BackupHistory own, long listedMs) {
        return cleanUp.run(catalog, own, listedMs).thenRun(() ->
                notes.checkedSnapshot().filter(cleanUp::foundDamaged)
                        .filter(piece -> restorability.isRestorable()).ifPresent(snapshot -> {
                            restorability.markBroken(snapshot, "its newest snapshot is damaged");
                            makeNextRoundDue();
                        }));
    }
}
