package kv.member.backup.archive;

/// The member that has written a piece, and its settings.
///
/// @param release the version of kvd
/// @param retentionMs the writer's retention period; no other writer removes this history sooner
public record Origin(long clusterId, long memberId, String release, long retentionMs,
        ApplyInputs inputs, Notes notes, EngineSize size) {

    /// A writer that knows nothing about the history, and has not measured its data.
    public Origin(
            long clusterId, long memberId, String release, long retentionMs, ApplyInputs inputs) {
        this(clusterId, memberId, release, retentionMs, inputs, Notes.NONE, EngineSize.UNKNOWN);
    }

    /// The same writer with the retention and the notes of a history.
    public Origin with(long keptMs, Notes known) {
        return new Origin(clusterId, memberId, release, keptMs, inputs, known, size);
    }
}
