package kv.member.backup;

import java.util.Optional;
import java.util.random.RandomGenerator;
import kv.member.backup.HistorySelector.SelectedHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.role.LeaderRole;
import kv.member.backup.role.WriterRole;
import kv.member.log.Log;
import kv.store.mvcc.ReadView;

/// Writes the backup for as long as this member has one [WriterRole]. Confined to the writer's
/// loop.
///
/// It keeps running after the role has ended, until the recorded entries are stored: if the other
/// members are lost, nobody else will store them.
final class BackupTenure {

    private static final Log LOG = Log.of(BackupTenure.class);
    /// How long a follower waits before it repeats a provisional selection.
    private static final long SETTLE_MS = 5_000;

    private final BackupDependencies dependencies;
    private final WriterRole role;
    private final RandomGenerator random;
    private final PendingMoments moments = new PendingMoments();
    private final RetryBackoff retries;
    private boolean mayContinueHistory;
    private boolean choosing;
    private boolean historyReported;
    /// The latest selection of a history.
    private Optional<SelectedHistory> selection = Optional.empty();
    /// A selection is logged once the first piece of its history is stored.
    private boolean selectionReported;
    /// Null while no history is selected, like `maintenance`.
    private LogShipping shipping;
    private HistoryMaintenance maintenance;

    /// @param mayContinueHistory whether the first selection may continue an existing history
    BackupTenure(BackupDependencies dependencies, WriterRole role, RandomGenerator random,
            boolean mayContinueHistory) {
        this.dependencies = dependencies;
        this.role = role;
        this.random = random;
        this.mayContinueHistory = mayContinueHistory;
        retries = new RetryBackoff(dependencies, LogShipping.ACTIVITY,
                dependencies.settings().config().maxLagMs());
    }

    boolean leads(long term) {
        return role instanceof LeaderRole leader && leader.term() == term;
    }

    /// When the selected history began, if that was after a gap and within the retention; else 0.
    long gapEndMs() {
        long cutoffMs = dependencies.nowMs() - dependencies.settings().config().retentionMs();
        return selection.map(SelectedHistory::lineage)
                .filter(lineage -> lineage.kind() == HistoryLineage.Kind.GAP)
                .map(HistoryLineage::beginMs).filter(beginMs -> beginMs > cutoffMs).orElse(0L);
    }

    /// Whether the next tenure may continue a history.
    boolean mayContinueHistory() {
        return mayContinueHistory;
    }

    /// Whether all entries recorded in this tenure can be restored from the backup.
    boolean isFullyRestorable() {
        return shipping != null && shipping.isCaughtUp()
                && maintenance.restorability().isRestorable();
    }

    /// Has the backup reach the present time, also if nothing was written lately.
    void showIdleUntilNow() {
        if (shipping != null) {
            shipping.showIdleUntilNow();
        }
    }

    /// Whether a piece that shows an idle time is yet to be stored.
    boolean owesIdlePiece() {
        return shipping != null && role.isActive() && shipping.needsIdlePiece();
    }

    /// Whether the role has ended, and nothing is left that can be stored now.
    boolean isFinished() {
        return role.hasEnded()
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
        final boolean active = role.isActive();
        ReadView view = dependencies.source().view();
        var moment = new BackupMoment(view.appliedIndex(), view.revision(), dependencies.nowMs());
        role.completeUntilMs(view.term(), moment.timeMs())
                .ifPresent(completeMs -> moments.add(moment, completeMs));
        if (shipping != null && shipping.isStopped()) {
            mayContinueHistory &= !maintenance.foundForeignPieces();
            stop();
        }
        if (shipping == null) {
            if (active && !choosing && retries.mayAttempt(nowNs)) {
                chooseHistory();
            }
            return;
        }
        if (selection.orElseThrow().provisional() && !shipping.end().isNew()) {
            reportSelection();
            chooseAgainLater();
            return;
        }
        shipping.turn(nowNs, active);
        HistoryEnd end = shipping.end();
        if (end.isNew()) {
            return;
        }
        reportSelection();
        if (active) {
            maintenance.turn(nowNs);
        }
        updateAgeMetric(end);
    }

    private void updateAgeMetric(HistoryEnd end) {
        if (maintenance.restorability().isRestorable()) {
            dependencies.metrics().setRestorable(
                    shipping.isCaughtUp() ? moments.completeUntilMs()
                            : moments.currentUntilMs(end.moment()),
                    end.moment().revision());
        } else if (maintenance.restorability().hasResult()) {
            dependencies.metrics().markUnrestorable(selection.orElseThrow().unprotectedSinceMs());
        }
    }

    private void chooseAgainLater() {
        stop();
        choosing = true;
        dependencies.clock()
                .after(SETTLE_MS, () -> dependencies.jobs().runOnLoop(() -> choosing = false));
    }

    private void chooseHistory() {
        choosing = true;
        String provisionalId = selection.filter(SelectedHistory::provisional)
                .map(chosen -> chosen.end().historyId()).orElse("");
        new HistorySelector(dependencies, role, random, mayContinueHistory, provisionalId).choose()
                .whenComplete((chosen, failure) -> {
                    choosing = false;
                    if (failure == null) {
                        selection = Optional.of(chosen);
                        selectionReported = false;
                        moments.forgetUpTo(chosen.end().moment().index());
                        var notes = new HistoryNotes(dependencies, chosen.previousWriter());
                        shipping = new LogShipping(dependencies, chosen.end(), notes, moments,
                                retries);
                        maintenance = new HistoryMaintenance(dependencies, shipping, notes);
                    } else if (role.isActive()) {
                        retries.onFailure(failure);
                    }
                });
    }

    private void reportSelection() {
        if (selectionReported) {
            return;
        }
        SelectedHistory chosen = selection.orElseThrow();
        HistoryEnd end = chosen.end();
        boolean planned = chosen.rejectionReasons().isEmpty()
                || chosen.lineage().kind() == HistoryLineage.Kind.FORCED;
        if (!end.isNew() || planned && !historyReported) {
            LOG.info(end.isNew() ? "began a history of the backup" : "continuing the backup",
                    "history", end.historyId(), "index", end.index());
        } else {
            dependencies.metrics().countGap();
            LOG.warn("the backup has a gap: began a new history, which can be restored once its"
                    + " first snapshot is stored", "history", end.historyId(), "index", end.index(),
                    "earlier-histories", chosen.rejectionReasons());
        }
        selectionReported = true;
        historyReported = true;
        mayContinueHistory |= !chosen.provisional();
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
