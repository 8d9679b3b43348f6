package kv.member.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.EntryChainReader;

/// One verification run that reads a snapshot and the log pieces after it back from the target.
/// Blocks; one thread at a time.
final class ReadBackPass {

    private final BackupArchive archive;
    private final BackupPiece snapshot;
    private final long endIndex;
    /// Null until the snapshot is read.
    private EntryChainReader chain;

    /// @param endIndex the last stored entry. Later pieces are left out, because a listing may not
    ///     show all of them
    ReadBackPass(BackupArchive archive, BackupPiece snapshot, long endIndex) {
        this.archive = archive;
        this.snapshot = snapshot;
        this.endIndex = endIndex;
    }

    BackupPiece snapshot() {
        return snapshot;
    }

    /// Reads the next piece. May be called again after a failure of the target.
    ///
    /// @return false at the end
    boolean readNextPiece() throws IOException {
        if (chain == null) {
            archive.readSnapshot(snapshot, OutputStream.nullOutputStream());
            chain = archive.entriesAfter(
                    new BackupHistory(snapshot.historyId(), List.of(snapshot), logs(), Set.of()),
                    snapshot);
        } else if (chain.next().isEmpty()) {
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
