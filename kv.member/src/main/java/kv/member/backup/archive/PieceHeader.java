package kv.member.backup.archive;

import java.util.List;

/// The metadata at the start of a backup piece, before its content.
///
/// @param moments the newest moment before the piece's entries, followed by the moments among them;
///     for a snapshot, its own moment
/// @param previousFingerprint the [LogFingerprint] before its first entry
/// @param sizeBytes the length of its content without compression
public record PieceHeader(PieceOrigin origin, List<BackupMoment> moments, long previousFingerprint,
        long sizeBytes) {

    /// Copies the moments.
    public PieceHeader {
        moments = List.copyOf(moments);
    }
}
