package kv.member.backup.archive;

import java.util.List;
import kv.store.wal.EncodedEntry;

/// A piece of the log with its content.
///
/// @param moments the newest moment before the piece's entries, and then those among them
/// @param previousFingerprint the [LogFingerprint] before the first of `entries`
/// @param entries consecutive, up to the piece's last; none in the piece of an idle cluster
public record LogPiece(BackupPiece piece, PieceOrigin origin, List<BackupMoment> moments,
        long previousFingerprint, List<EncodedEntry> entries) {

    /// The fingerprint after one of the entries, or before the first.
    long fingerprintAt(long index) {
        return LogFingerprint.after(previousFingerprint, entries.subList(0, countUpTo(index)));
    }

    /// The same piece without the entries up to an index.
    LogPiece after(long index) {
        return new LogPiece(piece, origin, moments, fingerprintAt(index),
                entries.subList(countUpTo(index), entries.size()));
    }

    private int countUpTo(long index) {
        return entries.size() - (int) (piece.lastIndex() - index);
    }
}
