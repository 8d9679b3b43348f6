package kv.daemon.backup;

import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;

/// The state at which a restore ends: the first one with this index or this revision.
///
/// @param index [Long#MAX_VALUE] if the revision decides
/// @param revision [Long#MAX_VALUE] if the index decides
/// @param excluded the snapshots that the restore must not use
record RestorePoint(History history, long index, long revision, Set<Piece> excluded) {

    /// The flag that lets a restore use withdrawn snapshots.
    static final String ALLOW_WITHDRAWN = "--allow-withdrawn";

    RestorePoint(History history, long index, long revision) {
        this(history, index, revision, Set.of());
    }

    /// The snapshots from which the point could be reached, newest first.
    List<Piece> snapshots() {
        return history.snapshots().reversed().stream().filter(piece -> !excluded.contains(piece))
                .filter(piece -> piece.last() <= index && piece.revision() <= revision).toList();
    }

    /// The first piece of the log that reaches the point; without one, the newest snapshot.
    Piece end() {
        return history.logs().stream()
                .filter(log -> log.last() >= index || log.revision() >= revision)
                .findFirst().orElse(snapshots().getFirst());
    }

    /// The same point, reached from snapshots that are not withdrawn.
    ///
    /// @param err receives a warning if that changes the snapshot
    /// @throws SnapshotFailure if no such snapshot leads to it
    RestorePoint withoutWithdrawn(Archive archive, PrintStream err) {
        var usable = new RestorePoint(history, index, revision, history.withdrawn());
        Piece newest = snapshots().getFirst();
        if (!history.withdrawn().contains(newest)) {
            return usable;
        }
        String reason = "a majority has contradicted the writer of the "
                + BackupList.describe(archive, history, newest);
        if (usable.snapshots().isEmpty()
                || !history.hasEntries(usable.snapshots().getFirst().last(), newest.last())) {
            throw SnapshotFailure.because(reason + ". No other snapshot leads to this moment."
                    + " Next: see kvd backup list for the moments that can be restored, or accept"
                    + " the data of that member with " + ALLOW_WITHDRAWN + ".");
        }
        err.println("warning: " + reason + ". An older snapshot is used.");
        return usable;
    }

    /// The flags that select an index of a history on every member, whatever is written later.
    static String flags(History history, long index) {
        return "--history " + history.id() + " --to-index " + index;
    }

    /// The failure of a restore that damage stops.
    ///
    /// @param reached the last moment before the damage
    static SnapshotFailure unreachable(String damage, History history, Moment reached) {
        return SnapshotFailure.because(damage + ". The last moment that can be reached is "
                + reached + ". Next: restore that with " + flags(history, reached.index()) + ".");
    }
}
