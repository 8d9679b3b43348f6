package kv.member.backup;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.log.Log;

/// Decides when one backup history needs a snapshot, and stores it. Confined to the writer's loop.
final class HistorySnapshots {

    private static final Log LOG = Log.of(HistorySnapshots.class);

    private final BackupDependencies dependencies;
    private final LogShipping shipping;
    private final HistoryNotes notes;
    private final RestorabilityCheck restorability;
    private final CircuitBreaker breaker;
    /// The order that no snapshot has fulfilled yet.
    private Optional<Order> order = Optional.empty();

    /// A request for a snapshot. Only a snapshot that was taken after the request fulfils it.
    private static final class Order {

        /// If only the read-back of this upload has failed, it is still at the target, and the next
        /// round reads it again.
        private Optional<BackupPiece> uploaded = Optional.empty();
    }

    HistorySnapshots(BackupDependencies dependencies, LogShipping shipping, HistoryNotes notes,
            RestorabilityCheck restorability) {
        this.dependencies = dependencies;
        this.shipping = shipping;
        this.notes = notes;
        this.restorability = restorability;
        breaker = new CircuitBreaker(dependencies);
    }

    /// Makes a snapshot due, and ends the pause after failed uploads.
    void request() {
        order = Optional.of(new Order());
        breaker.reset();
    }

    boolean isDue(BackupHistory own) {
        order = order.filter(open -> open.uploaded.filter(own.snapshots()::contains).isEmpty());
        return order.isPresent() || !restorability.isRestorable()
                || isOutdated(own.snapshots().getLast());
    }

    private boolean isOutdated(BackupPiece newest) {
        return dependencies.nowMs() - newest.timeMs()
                >= dependencies.settings().config().snapshotIntervalMs()
                && dependencies.source().view().appliedIndex() > newest.lastIndex();
    }

    /// Stores a snapshot after the log up to its index is stored, so that a history always ends
    /// with a log piece.
    ///
    /// @param canceled is polled by the thread that uploads
    CompletableFuture<BackupPiece> store(BooleanSupplier canceled) {
        Order served = order.orElseGet(Order::new);
        return dependencies.jobs().completeOnLoop(dependencies.source().snapshot())
                .thenCompose(snapshot -> {
                    SnapshotUpload upload = new SnapshotUpload(dependencies, snapshot,
                            notes.origin(), shipping.end().moment().timeMs(), canceled);
                    return shipping.whenStored(upload.index())
                            .thenCompose(done -> dependencies.log().fingerprintAt(upload.index()))
                            .thenCompose(print ->
                                    breaker.run(() -> uploadAndVerify(upload, print, served)))
                            .whenComplete((piece, failure) -> upload.close());
                });
    }

    private CompletableFuture<BackupPiece> uploadAndVerify(
            SnapshotUpload upload, long fingerprint, Order served) {
        String history = shipping.end().historyId();
        return dependencies.jobs().run(() -> upload.store(history, fingerprint))
                .thenCompose(piece -> {
                    served.uploaded = Optional.of(piece);
                    upload.close(); // lets the engine free deleted data during the read-back
                    return restorability.verifyNewSnapshot(piece).thenApply(done -> piece);
                }).thenApply(piece -> {
                    order = order.filter(open -> open != served);
                    LOG.info("stored a snapshot in the backup", "history", history,
                            "snapshot-index", piece.lastIndex(), "revision", piece.revision());
                    return piece;
                });
    }
}
