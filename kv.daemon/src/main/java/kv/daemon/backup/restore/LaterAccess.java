package kv.daemon.backup.restore;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.HistoryAncestry;
import kv.member.offline.AccessReplay;
import kv.store.bolt.BoltStreamReader;

/// Finds the access that was withdrawn after a restored moment, as far as the backup shows it: at
/// the end of the restored history, and of the newest history that descends from it. Blocks.
///
/// @param err receives progress, and warnings of damage
public record LaterAccess(HistoryAncestry backup, PrintStream err) {

    /// @param restored the users and roles at the restored moment of the history
    /// @return one phrase for each withdrawal
    public List<String> withdrawnAfter(BackupHistory history, AccessReplay restored)
            throws IOException {
        Set<String> withdrawn = new LinkedHashSet<>();
        AccessReplay start = newestSnapshotAfter(history, restored.index()).orElse(restored.copy());
        withdrawn.addAll(atEnd(history, start).withdrawnSince(restored));
        for (BackupHistory later : descendants(history).reversed()) {
            Optional<AccessReplay> first = newestSnapshotAfter(later, 0);
            if (first.isPresent()) {
                withdrawn.addAll(atEnd(later, first.get()).withdrawnSince(restored));
                break;
            }
        }
        return List.copyOf(withdrawn);
    }

    private List<BackupHistory> descendants(BackupHistory ancestor) throws IOException {
        List<BackupHistory> line = new ArrayList<>(List.of(ancestor));
        for (int i = 0; i < line.size(); i++) {
            for (BackupHistory other : backup.histories()) {
                if (line.stream().noneMatch(known -> known.id().equals(other.id()))
                        && backup.lineageOf(other).parentId().equals(line.get(i).id())) {
                    line.add(other);
                }
            }
        }
        return line.subList(1, line.size());
    }

    private Optional<AccessReplay> newestSnapshotAfter(BackupHistory history, long index)
            throws IOException {
        for (BackupPiece snapshot : history.withoutWithdrawn().snapshots().reversed()) {
            if (snapshot.lastIndex() <= index) {
                break;
            }
            err.println("reading the later users and roles from " + snapshot.name());
            try {
                var users = new AccessReplay(snapshot.lastIndex());
                BoltStreamReader.open(Path.of(snapshot.name()),
                        out -> backup.archive().readSnapshot(snapshot, out))
                        .readRows(users::addRow);
                return Optional.of(users);
            } catch (DamagedPiece damaged) {
                err.println("warning: " + damaged.getMessage());
            }
        }
        return Optional.empty();
    }

    /// Goes on after damage, which is a usual reason to restore an earlier moment.
    private AccessReplay atEnd(BackupHistory history, AccessReplay users) throws IOException {
        for (BackupPiece piece : history.logs()) {
            try {
                if (piece.lastIndex() > users.index() && piece.firstIndex() <= piece.lastIndex()) {
                    users.apply(backup.archive().readLog(piece).entries());
                }
            } catch (DamagedPiece damaged) {
                err.println("warning: cannot tell whether access was withdrawn later: "
                        + damaged.getMessage());
            }
        }
        return users;
    }
}
