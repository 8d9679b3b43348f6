package kv.member.backup;

import java.util.random.RandomGenerator;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.HistoryLineage;
import kv.member.log.Log;
import kv.store.mvcc.ReadView;

/// Writes the backup during one Raft term in which this member leads. Confined to the writer's
/// loop.
///
/// It keeps running after the leadership is lost, until the entries of the term are stored: if the
/// other members are lost, nobody else will store them.
final class LeaderTermBackup {

    private static final Log LOG = Log.of(LeaderTermBackup.class);

    private final BackupDependencies dependencies;
    private final long term;
    private final RandomGenerator random;
    private final PendingMoments moments = new PendingMoments();
    private final RetryBackoff retries;
    private boolean mayContinueHistory;
    private boolean choosing;
    private boolean historyReported;
    private long unprotectedSinceMs;
    /// The selected history, until its first piece is stored and the selection is logged; otherwise
    /// null.
    private HistorySelector.SelectedHistory unreportedSelection;
    /// Null while no history is selected, like `maintenance`.
    private LogShipping shipping;
    private HistoryMaintenance maintenance;

    /// @param mayContinueHistory whether the first selection may continue an existing history
    LeaderTermBackup(BackupDependencies dependencies, long term, RandomGenerator random,
            boolean mayContinueHistory) {
        this.dependencies = dependencies;
        this.term = term;
        this.random = random;
        this.mayContinueHistory = mayContinueHistory;
        retries = new RetryBackoff(dependencies, LogShipping.ACTIVITY,
                dependencies.settings().config().maxLagMs());
    }

    long term() {
        return term;
    }

    /// Whether the next term may continue a history.
    boolean mayContinueHistory() {
        return mayContinueHistory;
    }

    /// Whether all entries applied in this term can be restored from the backup.
    boolean isFullyRestorable() {
        return shipping != null && shipping.isCaughtUp()
                && maintenance.restorability().isRestorable();
    }

    /// Whether another leader has taken over, and nothing is left that can be stored now.
    boolean isFinished() {
        return dependencies.source().view().term() != term
                && (shipping == null || shipping.isCaughtUp() || retries.isFailing());
    }

    void makeNextPieceDue() {
        retries.skipDelay();
        if (shipping != null) {
            shipping.makeNextPieceDue();
        }
    }

    /// Requests a snapshot. Does nothing while no history is selected, because a history without an
    /// intact snapshot gets one anyway.
    void requestSnapshot() {
        if (maintenance != null) {
            maintenance.requestSnapshot();
        }
    }

    void turn(long nowNs) {
        boolean leads = dependencies.source().leadingTerm() == term;
        ReadView view = dependencies.source().view();
        if (view.term() == term) {
            moments.add(
                    new BackupMoment(view.appliedIndex(), view.revision(), dependencies.nowMs()));
        }
        if (shipping != null && shipping.isStopped()) {
            mayContinueHistory &= !maintenance.foundForeignPieces();
            stop();
        }
        if (shipping == null) {
            if (leads && !choosing && retries.mayAttempt(nowNs)) {
                chooseHistory();
            }
            return;
        }
        shipping.turn(nowNs, leads);
        HistoryEnd end = shipping.end();
        if (end.isNew()) {
            return;
        }
        reportSelection();
        if (leads) {
            maintenance.turn(nowNs);
        }
        updateAgeMetric(end);
    }

    private void updateAgeMetric(HistoryEnd end) {
        if (maintenance.restorability().isRestorable()) {
            dependencies.metrics().setRestorable(
                    shipping.isCaughtUp() ? dependencies.nowMs()
                            : moments.currentUntilMs(end.moment()),
                    end.moment().revision());
        } else if (maintenance.restorability().hasResult()) {
            dependencies.metrics().markUnrestorable(unprotectedSinceMs);
        }
    }

    private void chooseHistory() {
        choosing = true;
        new HistorySelector(dependencies, random, mayContinueHistory).choose(term)
                .whenComplete((chosen, failure) -> {
                    choosing = false;
                    if (failure == null) {
                        unreportedSelection = chosen;
                        unprotectedSinceMs = chosen.unprotectedSinceMs();
                        moments.forgetUpTo(chosen.end().moment().index());
                        var notes = new HistoryNotes(dependencies, chosen.previousWriter());
                        shipping = new LogShipping(dependencies, chosen.end(), notes, moments,
                                retries);
                        maintenance = new HistoryMaintenance(dependencies, shipping, notes);
                    } else if (dependencies.source().leadingTerm() == term) {
                        retries.onFailure(failure);
                    }
                });
    }

    private void reportSelection() {
        if (unreportedSelection == null) {
            return;
        }
        HistoryEnd end = unreportedSelection.end();
        boolean planned = unreportedSelection.rejectionReasons().isEmpty()
                || unreportedSelection.previousWriter().notes().lineage().kind()
                        == HistoryLineage.Kind.FORCED;
        if (!end.isNew() || planned && !historyReported) {
            LOG.info(end.isNew() ? "began a history of the backup" : "continuing the backup",
                    "history", end.historyId(), "index", end.index());
        } else {
            dependencies.metrics().countGap();
            LOG.warn("the backup has a gap: began a new history, which can be restored once its"
                    + " first snapshot is stored", "history", end.historyId(), "index", end.index(),
                    "earlier-histories", unreportedSelection.rejectionReasons());
        }
        unreportedSelection = null;
        historyReported = true;
        mayContinueHistory = true;
    }

    /// Stops writing to the current history. A piece that is being uploaded may still arrive.
    void stop() {
        if (shipping != null) {
            maintenance.stop();
            shipping.stop();
            shipping = null;
            maintenance = null;
        }
    }
}
