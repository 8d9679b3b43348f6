package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.StorageException;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Piece;
import kv.member.log.Log;

/// Maintains one backup history in periodic rounds: lists the catalog, checks that the history is
/// restorable, withdraws the snapshots of contradicted members, stores a snapshot if one is due,
/// and deletes expired pieces. Each round starts from a listing of the target, so it also notices
/// lost objects. Confined to the writer's loop.
final class Upkeep {

    /// The name of this activity in log messages and in [BackupMetrics].
    static final String ACTIVITY = "snapshots and retention";
    private static final Log LOG = Log.of(Upkeep.class);
    private static final long MAX_PAUSE_MS = TimeUnit.MINUTES.toMillis(10);
    private static final long MAX_RETRY_MS = TimeUnit.MINUTES.toMillis(1);

    private final Parts parts;
    private final LogShipping shipping;
    private final Retries retries;
    private final SnapshotWithdrawals withdrawals;
    private final HistoryNotes notes;
    private final ChainCheck chain;
    private final Map<Piece, Boolean> readSnapshots = new ConcurrentHashMap<>();
    private boolean foreign;
    private boolean ordered;
    private boolean busy;
    private long nextNs;
    private volatile boolean stopped;

    Upkeep(Parts parts, LogShipping shipping, HistoryNotes notes) {
        this.parts = parts;
        this.shipping = shipping;
        this.notes = notes;
        withdrawals = new SnapshotWithdrawals(parts);
        long maxRetryMs = Math.min(pauseMs(), MAX_RETRY_MS);
        retries = new Retries(parts, ACTIVITY, maxRetryMs);
        chain = new ChainCheck(parts, notes, maxRetryMs, this::hurry);
        hurry();
    }

    private long pauseMs() {
        return Math.min(MAX_PAUSE_MS, parts.settings().config().snapshotIntervalMs() / 2);
    }

    ChainCheck chain() {
        return chain;
    }

    /// Whether a copy of this cluster writes to the history too.
    boolean foundForeignPieces() {
        return foreign;
    }

    void orderSnapshot() {
        ordered = true;
        hurry();
    }

    /// Has the next maintenance round start without waiting for the usual interval.
    private void hurry() {
        nextNs = parts.clock().nowNs();
    }

    /// Cancels the snapshot that is being stored.
    void stop() {
        stopped = true;
    }

    void turn(long nowNs) {
        chain.turn(nowNs, shipping.end().index());
        if (busy || nowNs - nextNs < 0 && !withdrawals.isDue() || !retries.allowed(nowNs)) {
            return;
        }
        busy = true;
        nextNs = nowNs + TimeUnit.MILLISECONDS.toNanos(pauseMs());
        HistoryEnd end = shipping.end();
        parts.jobs().run(parts.archive()::catalog).thenCompose(catalog -> round(catalog, end))
                .whenComplete((_, failure) -> {
                    busy = false;
                    if (failure == null) {
                        retries.succeeded();
                    } else if (failure.getCause() instanceof StorageException damaged) {
                        parts.jobs().onLoop(() -> {
                            throw damaged; // stops the member, which a future would not
                        });
                    } else if (!stopped) {
                        retries.failed(failure);
                        hurry();
                    }
                });
    }

    /// @param end the stored end of the history before the catalog was listed
    private CompletableFuture<Void> round(List<History> catalog, HistoryEnd end) {
        Optional<History> own = catalog.stream().filter(history -> !history.logs().isEmpty()
                && history.id().equals(end.history())).findFirst();
        if (own.isEmpty()) {
            shipping.stop();
            throw new IllegalStateException(
                    "history " + end.history() + " has vanished from the target");
        }
        return check(own.get(), end).thenCompose(_ -> differs()).thenCompose(differs ->
                withdrawals.update(catalog, own.get()).thenCompose(changed -> {
                    if (changed) {
                        hurry(); // the next round sees the change in the catalog
                    }
                    return changed || differs || wouldBeWithdrawn() ? completedFuture(null)
                            : withdrawals.doubtsNewest(own.get()).thenCompose(doubted ->
                                    snapshotAndDelete(catalog, own.get(), doubted));
                }));
    }

    /// Whether a snapshot of the current state would be withdrawn at once. A member that is no
    /// longer contradicted must first apply another entry.
    private boolean wouldBeWithdrawn() {
        return parts.source().verdicts().contradicts(
                parts.source().origin().memberId(), parts.source().view().appliedIndex());
    }

    private CompletableFuture<Void> check(History own, HistoryEnd end) {
        long after = chain.unlistedAfter(own);
        return parts.jobs().run(() -> parts.archive().since(own, after)).thenCompose(recent ->
                new ForeignPieces(parts).areAmong(recent).thenCompose(found -> {
                    foreign = found;
                    if (found) {
                        shipping.stop();
                        throw new IllegalStateException(
                                "a copy of this cluster writes to history " + own.id());
                    }
                    return chain.check(own, recent, end.index());
                }));
    }

    /// Checks whether the local data differs from that of the other members. If so, this member
    /// must not store a snapshot, nor delete older ones: it may have stored the newest one after
    /// the damage. Its log still equals that of the others.
    private CompletableFuture<Boolean> differs() {
        return parts.jobs().await(parts.source().differs()).thenApply(differs -> {
            parts.metrics().differs(differs);
            if (differs) {
                LOG.warn("the backup gets no snapshots and loses none, because the data of this"
                        + " member differs from that of the others",
                        "next-step", "see Members differ in docs/recovery.md");
            }
            return differs;
        });
    }

    private CompletableFuture<Void> snapshotAndDelete(
            List<History> catalog, History own, boolean doubted) {
        var retention =
                new Retention(parts.archive(), notes.origin(), parts.nowMs(), readSnapshots);
        boolean wanted =
                ordered || doubted || !chain.restorable() || due(own.snapshots().getLast());
        CompletableFuture<Void> stored =
                wanted && !stopped ? storeSnapshot() : completedFuture(null);
        // Delete expired pieces even if storing has failed, because the target may be full.
        return stored.handle((_, _) -> null).thenCompose(_ -> parts.jobs().run(() -> {
            retention.apply(catalog, own);
            return null;
        })).thenCompose(_ -> {
            notes.checked().filter(retention::isDamaged).filter(_ -> chain.restorable())
                    .ifPresent(snapshot -> {
                        chain.fail(snapshot, "its newest snapshot is damaged");
                        hurry();
                    });
            return stored;
        });
    }

    private boolean due(Piece newest) {
        return parts.nowMs() - newest.timeMs() >= parts.settings().config().snapshotIntervalMs()
                && parts.source().view().appliedIndex() > newest.last();
    }

    /// Stores a snapshot after the log up to its index is stored, so that a history always ends
    /// with a log piece.
    private CompletableFuture<Void> storeSnapshot() {
        String history = shipping.end().history();
        return parts.jobs().await(parts.source().snapshot()).thenCompose(snapshot -> {
            SnapshotUpload upload = new SnapshotUpload(parts, snapshot, notes.origin(),
                    shipping.end().moment().timeMs(), () -> stopped);
            return shipping.reach(upload.index())
                    .thenCompose(_ -> parts.log().fingerprintAt(upload.index()))
                    .thenCompose(print -> parts.jobs().run(() -> upload.store(history, print)))
                    .whenComplete((_, _) -> upload.close());
        }).thenCompose(piece -> chain.stored(piece).thenRun(() -> {
            ordered = false;
            readSnapshots.remove(piece);
            LOG.info("stored a snapshot in the backup", "history", history,
                    "snapshot-index", piece.last(), "revision", piece.revision());
        }));
    }
}
