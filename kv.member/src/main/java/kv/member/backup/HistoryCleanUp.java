package kv.member.backup;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.log.Log;

/// Applies the [BackupRetention] to one history. A failure costs only space at the target, so it is
/// reported apart from failures of the backup, and the next regular round tries again. Confined to
/// the writer's loop.
final class HistoryCleanUp {

    private static final Log LOG = Log.of(HistoryCleanUp.class);

    private final BackupDependencies dependencies;
    private final HistoryNotes notes;
    private final CircuitBreaker breaker;
    private final Map<BackupPiece, Boolean> intactBySnapshot = new ConcurrentHashMap<>();
    private long failureCount;

    HistoryCleanUp(BackupDependencies dependencies, HistoryNotes notes) {
        this.dependencies = dependencies;
        this.notes = notes;
        breaker = new CircuitBreaker(dependencies);
    }

    /// Deletes the pieces that had expired at the given time. The future never fails.
    CompletableFuture<Void> run(List<BackupHistory> catalog, BackupHistory own, long timeMs) {
        var retention = new BackupRetention(
                dependencies.archive(), notes.origin(), timeMs, intactBySnapshot);
        return breaker.run(() -> dependencies.jobs().run(() -> {
            retention.apply(catalog, own);
            return null;
        })).handle((done, failure) -> {
            report(failure == null ? Optional.empty()
                    : Optional.of(String.valueOf(RetryBackoff.text(failure))));
            return null;
        });
    }

    private void report(Optional<String> error) {
        dependencies.metrics().setCleanUpError(error);
        if (error.isEmpty() && failureCount > 0) {
            LOG.info("the clean-up of the backup works again");
            failureCount = 0;
        } else if (error.isPresent() && Long.bitCount(++failureCount) == 1) {
            LOG.warn("the clean-up of the backup failed, so expired pieces stay at the target",
                    "error", error.get(), "failures", failureCount,
                    "next-step", "allow deletions, or see Write-once buckets in docs/backup.md");
        }
    }

    /// Whether a clean-up has read this snapshot and found damage.
    boolean foundDamaged(BackupPiece snapshot) {
        return !intactBySnapshot.getOrDefault(snapshot, true);
    }

    /// Called when a snapshot is stored, which may have replaced a damaged one of the same name.
    void onSnapshotStored(BackupPiece snapshot) {
        intactBySnapshot.remove(snapshot);
    }

    /// Lets the next round try again, however costly the last failure was.
    void endPause() {
        breaker.reset();
    }
}
