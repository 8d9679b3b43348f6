package kv.daemon.backup;

import java.util.List;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;

/// The state at which a restore ends: the first one with this index or this revision.
///
/// @param index [Long#MAX_VALUE] if the revision decides
/// @param revision [Long#MAX_VALUE] if the index decides
record RestorePoint(History history, long index, long revision) {

    /// The snapshots from which the point could be reached, newest first.
    List<Piece> snapshots() {
        return history.snapshots().reversed().stream()
                .filter(piece -> piece.last() <= index && piece.revision() <= revision).toList();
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
