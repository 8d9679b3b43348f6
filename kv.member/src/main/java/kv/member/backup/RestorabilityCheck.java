package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.WriterNotes;
import kv.member.log.Log;

/// Verifies that the end of a backup history can be restored: its newest snapshot is not withdrawn
/// and has been read back, and listings of the target have shown all pieces after it. A slow
/// periodic pass reads the snapshot and these pieces again. Confined to the writer's loop.
final class RestorabilityCheck {

    private static final Log LOG = Log.of(RestorabilityCheck.class);

    private final BackupDependencies dependencies;
    private final HistoryNotes notes;
    private final RetryBackoff retries;
    private final CircuitBreaker firstReadBreaker;
    private final Runnable onDamage;
    private boolean restorable;
    private boolean hasResult;
    /// The log index up to which listings of the target have shown all pieces.
    private long listedIndex;
    /// The read-back pass in progress; null between two passes.
    private ReadBackPass pass;
    private boolean reading;
    private long nextReadNs;

    /// @param onDamage runs when a read-back pass has found a damaged piece
    RestorabilityCheck(BackupDependencies dependencies, HistoryNotes notes, long maxRetryMs,
            Runnable onDamage) {
        this.dependencies = dependencies;
        this.notes = notes;
        this.onDamage = onDamage;
        retries = new RetryBackoff(dependencies, "reading back", maxRetryMs);
        firstReadBreaker = new CircuitBreaker(dependencies);
        nextReadNs = dependencies.clock().nowNs();
    }

    /// Whether a check has finished, so that the result of [#isRestorable()] is meaningful.
    boolean hasResult() {
        return hasResult;
    }

    boolean isRestorable() {
        return restorable;
    }

    /// The index after which the history's log pieces still have to be confirmed by a listing.
    long listedUpToIndex(BackupHistory history) {
        return history.snapshots().isEmpty() ? listedIndex
                : Math.max(listedIndex, history.snapshots().getLast().lastIndex());
    }

    /// Checks that the newest snapshot and all pieces after it are still at the target. A target
    /// can lose stored objects, as a mount point does while its volume is unmounted.
    ///
    /// @param history the history as the catalog lists it
    /// @param recent the same history with all pieces after [#listedUpToIndex]
    /// @param endIndex the last entry that was stored before both were listed
    CompletableFuture<Void> check(BackupHistory history, BackupHistory recent, long endIndex) {
        if (history.snapshots().isEmpty() || notes.isBroken(history.snapshots().getLast())) {
            notes.checkedSnapshot().filter(lost -> !notes.isBroken(lost))
                    .ifPresent(lost -> markBroken(lost, "the target has lost all snapshots"));
            hasResult = true;
            restorable = false;
            return completedFuture(null);
        }
        BackupPiece newest = history.snapshots().getLast();
        if (history.withdrawnSnapshots().contains(newest)) {
            hasResult = true;
            restorable = false;
            return completedFuture(null);
        }
        boolean read = notes.checkedSnapshot().filter(newest::equals).isPresent();
        boolean whole = recent.hasEntries(listedUpToIndex(history), endIndex)
                && notes.checkedSnapshot()
                        .filter(lost -> lost.lastIndex() > newest.lastIndex()).isEmpty();
        CompletableFuture<Optional<String>> found =
                !whole ? completedFuture(Optional.of("the target has lost pieces"))
                : read ? completedFuture(Optional.empty())
                : firstReadBreaker.run(() -> dependencies.jobs().run(() -> findDamage(newest)));
        return found.thenAccept(problem -> {
            hasResult = true;
            if (problem.isPresent()) {
                markBroken(newest, problem.get());
            } else if (!notes.isBroken(newest)) { // the pass may have ended meanwhile
                listedIndex = endIndex;
                markRestorable(newest, read ? notes.checkedMs() : 0);
            }
        });
    }

    /// Lets the next [#check] read the newest snapshot, however costly the last failure was.
    void endPause() {
        firstReadBreaker.reset();
    }

    private Optional<String> findDamage(BackupPiece snapshot) throws IOException {
        return dependencies.archive().damageOf(snapshot).map(DamagedPiece::getMessage);
    }

    /// Reads back a snapshot that this member has just stored. A damaged one is deleted, because
    /// each retry would otherwise leave another.
    CompletableFuture<Void> verifyNewSnapshot(BackupPiece snapshot) {
        return dependencies.jobs().run(() -> {
            Optional<String> problem = findDamage(snapshot);
            if (problem.isPresent()) {
                dependencies.archive().delete(snapshot);
                throw new IOException("the target has not kept a snapshot: " + problem.get());
            }
            return snapshot;
        }).thenAccept(piece -> markRestorable(snapshot, dependencies.nowMs()));
    }

    private void markRestorable(BackupPiece snapshot, long checkedMs) {
        notes.setChecked(snapshot, checkedMs);
        dependencies.metrics().setReadBackTimes(snapshot.timeMs(), checkedMs);
        restorable = true;
    }

    /// Records that the end of the history cannot be restored from the given snapshot.
    void markBroken(BackupPiece snapshot, String problem) {
        dependencies.metrics().countGap();
        LOG.warn("the backup has a gap, so a snapshot is stored", "history", snapshot.historyId(),
                "error", problem, "next-step", "check the target of --backup-url");
        notes.setChecked(snapshot, WriterNotes.BROKEN);
        restorable = false;
    }

    /// Starts a read-back pass if one is due, and reads its next piece.
    ///
    /// @param endIndex the last stored entry
    void turn(long nowNs, long endIndex) {
        if (!restorable || reading || nowNs - nextReadNs < 0 || !retries.mayAttempt(nowNs)) {
            return;
        }
        BackupPiece snapshot = notes.checkedSnapshot().orElseThrow();
        if (pass == null || !pass.snapshot().equals(snapshot)) {
            boolean due = Math.abs(dependencies.nowMs() - notes.checkedMs())
                    >= dependencies.settings().config().snapshotIntervalMs() / 2;
            pass = due ? new ReadBackPass(dependencies, snapshot, endIndex) : null;
            retries.onSuccess();
        }
        if (pass != null) {
            reading = true;
            nextReadNs = nowNs + TimeUnit.MILLISECONDS.toNanos(PendingMoments.STEP_MS);
            pass.readNextPiece().whenComplete(this::onPassStep);
        }
    }

    private void onPassStep(Boolean more, Throwable failure) {
        reading = false;
        BackupPiece snapshot = pass.snapshot();
        if (!restorable || notes.checkedSnapshot().filter(snapshot::equals).isEmpty()) {
            pass = null; // the retention may have deleted what the pass reads
            retries.onSuccess();
        } else if (failure == null) {
            retries.onSuccess();
            if (!more) {
                pass = null;
                markRestorable(snapshot, dependencies.nowMs());
            }
        } else if (failure.getCause().getCause() instanceof DamagedPiece damage) {
            pass = null;
            retries.onSuccess();
            markBroken(snapshot, damage.getMessage());
            onDamage.run();
        } else {
            retries.onFailure(failure);
        }
    }
}
