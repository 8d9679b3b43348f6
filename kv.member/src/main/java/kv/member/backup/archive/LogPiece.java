package kv.member.backup.archive;

import java.util.List;
import kv.store.wal.EncodedEntry;

/// A piece of the log with its content.
///
/// @param moments the newest moment before the piece's entries, and then those among them
/// @param previous the [Fingerprint] before the first of `entries`
/// @param entries consecutive, up to the piece's last; none in the piece of an idle cluster
public record LogPiece(Piece piece, Origin origin, List<Moment> moments, long previous,
        List<EncodedEntry> entries) {

    /// The fingerprint after one of the entries, or before the first.
    long fingerprintAt(long index) {
        return Fingerprint.after(previous, entries.subList(0, countUpTo(index)));
    }

    /// The same piece without the entries up to an index.
    LogPiece after(long index) {
        return new LogPiece(piece, origin, moments, fingerprintAt(index),
                entries.subList(countUpTo(index), entries.size()));
    }

    private int countUpTo(long index) {
        return entries.size() - (int) (piece.last() - index);
    }
}
