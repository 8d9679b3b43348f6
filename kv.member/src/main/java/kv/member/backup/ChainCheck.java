package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Notes;
import kv.member.backup.archive.Piece;
import kv.member.log.Log;

/// Verifies that the end of a backup history can be restored: its newest snapshot is not withdrawn
/// and has been read back, and listings of the target have shown all pieces after it. A slow
/// periodic pass reads the snapshot and these pieces again. Confined to the writer's loop.
final class ChainCheck {

    private static final Log LOG = Log.of(ChainCheck.class);

    private final Parts parts;
    private final HistoryNotes notes;
    private final Retries retries;
    private final Runnable onDamage;
    private boolean restorable;
    private boolean known;
    /// The log index up to which listings of the target have shown all pieces.
    private long listedIndex;
    /// The read-back pass in progress; null between two passes.
    private Pass pass;
    private boolean reading;
    private long nextReadNs;

    /// @param onDamage runs when a read-back pass has found a damaged piece
    ChainCheck(Parts parts, HistoryNotes notes, long maxRetryMs, Runnable onDamage) {
        this.parts = parts;
        this.notes = notes;
        this.onDamage = onDamage;
        retries = new Retries(parts, "reading back", maxRetryMs);
        nextReadNs = parts.clock().nowNs();
    }

    /// Whether a check has finished, so that the result of [#restorable()] is meaningful.
    boolean known() {
        return known;
    }

    boolean restorable() {
        return restorable;
    }

    /// The index after which the history's log pieces still have to be confirmed by a listing.
    long unlistedAfter(History history) {
        return history.snapshots().isEmpty() ? listedIndex
                : Math.max(listedIndex, history.snapshots().getLast().last());
    }

    /// Checks that the newest snapshot and all pieces after it are still at the target. A target
    /// can lose stored objects, as a mount point does while its volume is unmounted.
    ///
    /// @param history the history as the catalog lists it
    /// @param recent the same history with all pieces after [#unlistedAfter]
    /// @param endIndex the last entry that was stored before both were listed
    CompletableFuture<Void> check(History history, History recent, long endIndex) {
        if (history.snapshots().isEmpty() || notes.isBroken(history.snapshots().getLast())) {
            notes.checked().filter(lost -> !notes.isBroken(lost))
                    .ifPresent(lost -> fail(lost, "the target has lost all snapshots"));
            known = true;
            restorable = false;
            return completedFuture(null);
        }
        Piece newest = history.snapshots().getLast();
        if (history.withdrawn().contains(newest)) {
            known = true;
            restorable = false;
            return completedFuture(null);
        }
        boolean read = notes.checked().filter(newest::equals).isPresent();
        boolean whole = recent.hasEntries(unlistedAfter(history), endIndex)
                && notes.checked().filter(lost -> lost.last() > newest.last()).isEmpty();
        return parts.jobs().run(() -> !whole ? Optional.of("the target has lost pieces")
                : read ? Optional.<String>empty() : problem(newest)).thenAccept(problem -> {
                    known = true;
                    if (problem.isPresent()) {
                        fail(newest, problem.get());
                    } else if (!notes.isBroken(newest)) { // the pass may have ended meanwhile
                        listedIndex = endIndex;
                        accept(newest, read ? notes.checkedMs() : 0);
                    }
                });
    }

    private Optional<String> problem(Piece snapshot) throws IOException {
        return parts.archive().damageOf(snapshot).map(DamagedPiece::getMessage);
    }

    /// Reads back a snapshot that this member has just stored. A damaged one is deleted, because
    /// each retry would otherwise leave another.
    CompletableFuture<Void> stored(Piece snapshot) {
        return parts.jobs().run(() -> {
            Optional<String> problem = problem(snapshot);
            if (problem.isPresent()) {
                parts.archive().delete(snapshot);
                throw new IOException("the target has not kept a snapshot: " + problem.get());
            }
            return snapshot;
        }).thenAccept(_ -> accept(snapshot, parts.nowMs()));
    }

    private void accept(Piece snapshot, long checkedMs) {
        notes.setChecked(snapshot, checkedMs);
        parts.metrics().checked(snapshot.timeMs(), checkedMs);
        restorable = true;
    }

    /// Records that the end of the history cannot be restored from the given snapshot.
    void fail(Piece snapshot, String problem) {
        parts.metrics().gap();
        LOG.warn("the backup has a gap, so a snapshot is stored", "history", snapshot.history(),
                "error", problem, "next-step", "check the target of --backup-url");
        notes.setChecked(snapshot, Notes.BROKEN);
        restorable = false;
    }

    /// Starts a read-back pass if one is due, and reads its next piece.
    ///
    /// @param endIndex the last stored entry
    void turn(long nowNs, long endIndex) {
        if (!restorable || reading || nowNs - nextReadNs < 0 || !retries.allowed(nowNs)) {
            return;
        }
        Piece snapshot = notes.checked().orElseThrow();
        if (pass == null || !pass.snapshot().equals(snapshot)) {
            boolean due = Math.abs(parts.nowMs() - notes.checkedMs())
                    >= parts.settings().config().snapshotIntervalMs() / 2;
            pass = due ? new Pass(parts.archive(), snapshot, endIndex) : null;
            retries.succeeded();
        }
        if (pass != null) {
            reading = true;
            nextReadNs = nowNs + TimeUnit.MILLISECONDS.toNanos(Moments.STEP_MS);
            parts.jobs().run(pass::step).whenComplete(this::stepped);
        }
    }

    private void stepped(Boolean more, Throwable failure) {
        reading = false;
        Piece snapshot = pass.snapshot();
        if (!restorable || notes.checked().filter(snapshot::equals).isEmpty()) {
            pass = null; // the retention may have deleted what the pass reads
            retries.succeeded();
        } else if (failure == null) {
            retries.succeeded();
            if (!more) {
                pass = null;
                accept(snapshot, parts.nowMs());
            }
        } else if (failure.getCause().getCause() instanceof DamagedPiece damage) {
            pass = null;
            retries.succeeded();
            fail(snapshot, damage.getMessage());
            onDamage.run();
        } else {
            retries.failed(failure);
        }
    }
}
