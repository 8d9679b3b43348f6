package kv.member.backup.archive;

/// The member that has written a piece, and its settings.
///
/// @param release the version of kvd
/// @param retentionMs the writer's retention period; no other writer removes this history sooner
public record PieceOrigin(long clusterId, long memberId, String release, long retentionMs,
        ApplySettings applySettings, WriterNotes notes, EngineSize engineSize) {

    /// A writer that knows nothing about the history, and has not measured its data.
    public PieceOrigin(long clusterId, long memberId, String release, long retentionMs,
            ApplySettings applySettings) {
        this(clusterId, memberId, release, retentionMs, applySettings, WriterNotes.NONE,
                EngineSize.UNKNOWN);
    }

    /// The same writer with the retention and the notes of a history.
    public PieceOrigin with(long keptMs, WriterNotes known) {
        return new PieceOrigin(clusterId, memberId, release, keptMs, applySettings, known,
                engineSize);
    }
}
