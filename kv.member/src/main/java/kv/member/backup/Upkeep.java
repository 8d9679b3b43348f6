package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.StorageException;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Piece;
import kv.member.log.Log;

/// Looks after one history in rounds: lists the catalog, stores a snapshot if one is due, and
/// deletes what is too old. Each round starts from what the target has, so it also notices that
/// objects have vanished. Confined to the writer's loop.
final class Upkeep {

    private static final Log LOG = Log.of(Upkeep.class);
    private static final long MAX_PAUSE_MS = TimeUnit.MINUTES.toMillis(10);
    private static final long MAX_RETRY_MS = TimeUnit.MINUTES.toMillis(1);

    private final Parts parts;
    private final LogShipping shipping;
    private final Retries retries;
    private final long pauseMs;
    private boolean restorable;
    /// The end up to which a list has shown the pieces of this leader.
    private HistoryEnd listed;
    private boolean busy;
    private long nextNs;
    private volatile boolean stopped;

    Upkeep(Parts parts, LogShipping shipping, boolean restorable) {
        this.parts = parts;
        this.shipping = shipping;
        this.restorable = restorable;
        listed = shipping.end();
        pauseMs = Math.min(MAX_PAUSE_MS, parts.settings().config().snapshotIntervalMs() / 2);
        retries = new Retries(parts, "snapshots and retention", Math.min(pauseMs, MAX_RETRY_MS));
        nextNs = parts.clock().nowNs();
    }

    /// Whether the history has a snapshot, and no loss after it is known.
    boolean restorable() {
        return restorable;
    }

    /// Cancels the snapshot that is being stored.
    void stop() {
        stopped = true;
    }

    void turn(long nowNs) {
        if (busy || nowNs - nextNs < 0 || !retries.allowed(nowNs)) {
            return;
        }
        busy = true;
        HistoryEnd end = shipping.end();
        parts.jobs().run(parts.archive()::catalog).thenCompose(catalog -> round(catalog, end))
                .whenComplete((_, failure) -> {
                    busy = false;
                    if (failure == null) {
                        retries.succeeded();
                        nextNs = parts.clock().nowNs() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
                    } else if (failure.getCause() instanceof StorageException damaged) {
                        parts.jobs().onLoop(() -> {
                            throw damaged; // stops the member, which a future would not
                        });
                    } else if (!stopped) {
                        retries.failed(failure);
                    }
                });
    }

    /// @param end what was stored before the catalog was listed
    private CompletableFuture<Void> round(List<History> catalog, HistoryEnd end) {
        Optional<History> own = catalog.stream().filter(history -> !history.logs().isEmpty()
                && history.id().equals(end.history())).findFirst();
        if (own.isEmpty()) {
            shipping.stop();
            throw new IllegalStateException(
                    "history " + end.history() + " has vanished from the target");
        }
        return checkEnd(own.get(), end).thenCompose(_ -> differs()).thenCompose(differs ->
                differs ? completedFuture(null) : snapshotAndDelete(catalog, own.get()));
    }

    /// A member with different data must not store it. Nor may it delete older snapshots: it may
    /// have stored the newest one after the damage. Its log is still that of the others.
    private CompletableFuture<Boolean> differs() {
        return parts.jobs().await(parts.source().differs()).thenApply(differs -> {
            parts.metrics().differs(differs);
            if (differs) {
                LOG.warn("the backup gets no snapshots and loses none, because the data of this"
                        + " member differs from that of the others",
                        "next-step", "move the leadership, and replace this member");
            }
            return differs;
        });
    }

    /// A target can lose what it has taken, as a mount point does while its volume is away. No
    /// later moment could then be restored until the next snapshot.
    private CompletableFuture<Void> checkEnd(History own, HistoryEnd end) {
        if (own.snapshots().isEmpty()) {
            restorable = false;
            return completedFuture(null);
        }
        long after = Math.max(listed.index(), own.snapshots().getLast().last());
        long hour = listed.hour();
        return parts.jobs().run(() -> parts.archive().hasEntries(own, after, end.index(), hour))
                .thenAccept(whole -> {
                    if (whole) {
                        listed = end;
                    } else if (restorable) {
                        parts.metrics().gap();
                        LOG.warn("the backup has a gap: the target has lost pieces, so a snapshot"
                                + " is stored", "history", own.id(), "after-index", after,
                                "next-step", "check the target of --backup-url");
                    }
                    restorable = whole;
                });
    }

    private CompletableFuture<Void> snapshotAndDelete(List<History> catalog, History own) {
        var retention = new Retention(parts.archive(), parts.source().origin(), parts.nowMs());
        CompletableFuture<Void> stored = !stopped && (!restorable || due(own.snapshots().getLast()))
                ? storeSnapshot() : completedFuture(null);
        // A full target needs the deletions all the more.
        return stored.handle((_, _) -> null).thenCompose(_ -> parts.jobs().run(() -> {
            retention.apply(catalog, own);
            return null;
        })).thenCompose(_ -> stored);
    }

    private boolean due(Piece newest) {
        return parts.nowMs() - newest.timeMs() >= parts.settings().config().snapshotIntervalMs()
                && parts.source().view().appliedIndex() > newest.last();
    }

    /// The log goes first, so that the end of a history is always a piece of the log.
    private CompletableFuture<Void> storeSnapshot() {
        String history = shipping.end().history();
        return parts.jobs().await(parts.source().snapshot()).thenCompose(snapshot -> {
            SnapshotUpload upload = new SnapshotUpload(parts, snapshot, () -> stopped);
            return shipping.reach(upload.index())
                    .thenCompose(_ -> parts.log().fingerprintAt(upload.index()))
                    .thenCompose(print -> parts.jobs().run(() -> upload.store(history, print)))
                    .whenComplete((_, _) -> upload.close());
        }).thenAccept(piece -> {
            restorable = true;
            LOG.info("stored a snapshot in the backup", "history", history,
                    "snapshot-index", piece.last(), "revision", piece.revision());
        });
    }
}
