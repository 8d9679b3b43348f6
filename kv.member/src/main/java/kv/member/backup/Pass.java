package kv.member.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.EntryChain;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Piece;

/// One verification run that reads a snapshot and the log pieces after it back from the target.
/// Blocks; one thread at a time.
final class Pass {

    private final Archive archive;
    private final Piece snapshot;
    private final long endIndex;
    /// Null until the snapshot is read.
    private EntryChain chain;

    /// @param endIndex the last stored entry. Later pieces are left out, because a listing may not
    ///     show all of them
    Pass(Archive archive, Piece snapshot, long endIndex) {
        this.archive = archive;
        this.snapshot = snapshot;
        this.endIndex = endIndex;
    }

    Piece snapshot() {
        return snapshot;
    }

    /// Reads the next piece. May be called again after a failure of the target.
    ///
    /// @return false at the end
    boolean step() throws IOException {
        if (chain == null) {
            archive.readSnapshot(snapshot, OutputStream.nullOutputStream());
            chain = archive.entriesAfter(
                    new History(snapshot.history(), List.of(snapshot), logs(), Set.of()), snapshot);
        } else if (chain.next().isEmpty()) {
            chain.requireReached(endIndex);
            return false;
        }
        return true;
    }

    private List<Piece> logs() throws IOException {
        for (History history : archive.catalog()) {
            if (history.id().equals(snapshot.history())) {
                return archive.since(history, snapshot.last()).logs().stream()
                        .filter(log -> log.first() <= endIndex).toList();
            }
        }
        return List.of();
    }
}
