package kv.daemon.backup;

import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;

/// Where a restore stops: at the first state of a history that has the given index or revision.
///
/// @param index the last log index to apply; [Long#MAX_VALUE] when restoring to a revision
/// @param revision the revision to reach; [Long#MAX_VALUE] when restoring to an index
/// @param excludedSnapshots the snapshots that the restore must not use
record RestorePoint(BackupHistory history, long index, long revision,
        Set<BackupPiece> excludedSnapshots) {

    /// The flag that lets a restore use withdrawn snapshots.
    static final String ALLOW_WITHDRAWN = "--allow-withdrawn";

    RestorePoint(BackupHistory history, long index, long revision) {
        this(history, index, revision, Set.of());
    }

    /// A text that differs between points with different data.
    String name() {
        return history.id() + (index == Long.MAX_VALUE ? "-revision-" + revision : "-" + index);
    }

    /// The snapshots from which the point could be reached, newest first.
    List<BackupPiece> snapshots() {
        return history.snapshots().reversed().stream()
                .filter(piece -> !excludedSnapshots.contains(piece))
                .filter(piece -> piece.lastIndex() <= index && piece.revision() <= revision)
                .toList();
    }

    /// The first log piece that reaches the restore point, or else the newest usable snapshot.
    BackupPiece lastPiece() {
        return history.logs().stream()
                .filter(log -> log.lastIndex() >= index || log.revision() >= revision)
                .findFirst().orElse(snapshots().getFirst());
    }

    /// Returns this restore point with all withdrawn snapshots excluded.
    ///
    /// @param err receives a warning if an older snapshot must be used instead
    /// @throws SnapshotFailure if only a withdrawn snapshot leads to the restore point
    RestorePoint withoutWithdrawn(BackupArchive archive, PrintStream err) {
        var usable = new RestorePoint(history, index, revision, history.withdrawnSnapshots());
        BackupPiece newest = snapshots().getFirst();
        if (!history.withdrawnSnapshots().contains(newest)) {
            return usable;
        }
        String reason = "a majority has contradicted the writer of the "
                + BackupList.describe(archive, history, newest);
        if (usable.snapshots().isEmpty()
                || !history.hasEntries(usable.snapshots().getFirst().lastIndex(),
                        newest.lastIndex())) {
            throw SnapshotFailure.because(reason + ". No other snapshot leads to this moment."
                    + " Next: see kvd backup list for the moments that can be restored, or accept"
                    + " the data of that member with " + ALLOW_WITHDRAWN + ".");
        }
        err.println("warning: " + reason + ". An older snapshot is used.");
        return usable;
    }

    /// The flags that select an index of a history on every member, whatever is written later.
    static String flags(BackupHistory history, long index) {
        return "--history " + history.id() + " --to-index " + index;
    }

    /// Creates the error for a restore that damage in the backup has stopped.
    ///
    /// @param reached the last moment before the damage
    static SnapshotFailure unreachableFailure(String damage, BackupHistory history,
            BackupMoment reached) {
        return SnapshotFailure.because(damage + ". The last moment that can be reached is "
                + reached + ". Next: restore that with " + flags(history, reached.index()) + ".");
    }
}
