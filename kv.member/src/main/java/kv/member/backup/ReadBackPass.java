package kv.member.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.EntryChainReader;

/// One verification run that reads a snapshot and the log pieces after it back from the target.
/// Confined to the writer's loop, and to one job at a time.
final class ReadBackPass {

    private final BackupArchive archive;
    private final BackupJobRunner jobs;
    private final CircuitBreaker breaker;
    private final BackupPiece snapshot;
    private final long endIndex;
    /// Null until the snapshot is read.
    private EntryChainReader chain;

    /// @param endIndex the last stored entry. Later pieces are left out, because a listing may not
    ///     show all of them
    ReadBackPass(BackupDependencies dependencies, BackupPiece snapshot, long endIndex) {
        archive = dependencies.archive();
        jobs = dependencies.jobs();
        breaker = new CircuitBreaker(dependencies);
        this.snapshot = snapshot;
        this.endIndex = endIndex;
    }

    BackupPiece snapshot() {
        return snapshot;
    }

    /// Reads the next piece. May be called again after a failure of the target.
    ///
    /// @return false at the end
    CompletableFuture<Boolean> readNextPiece() {
        if (chain != null) {
            return jobs.run(this::readNextLog);
        }
        // The listing comes first, so that its failure wastes no download.
        return jobs.run(this::logs)
                .thenCompose(logs -> breaker.run(() -> jobs.run(() -> readSnapshot(logs))));
    }

    private boolean readSnapshot(List<BackupPiece> logs) throws IOException {
        archive.readSnapshot(snapshot, OutputStream.nullOutputStream());
        chain = archive.entriesAfter(
                new BackupHistory(snapshot.historyId(), List.of(snapshot), logs, Set.of()),
                snapshot);
        return true;
    }

    private boolean readNextLog() throws IOException {
        if (chain.next().isEmpty()) {
            chain.requireReached(endIndex);
            return false;
        }
        return true;
    }

    private List<BackupPiece> logs() throws IOException {
        for (BackupHistory history : archive.catalog()) {
            if (history.id().equals(snapshot.historyId())) {
                return archive.listSince(history, snapshot.lastIndex()).logs().stream()
                        .filter(log -> log.firstIndex() <= endIndex).toList();
            }
        }
        return List.of();
    }
}
