package kv.member.backup.archive;

/// How a backup history began, and which history it follows.
///
/// @param parentId the id of the history that it follows; empty if there is none, or none is known
/// @param parentIndex the index of the parent's entry after which this history begins
/// @param beginMs the time at which it began
public record HistoryLineage(Kind kind, String parentId, long parentIndex, long beginMs) {

    /// The lineage of a history that an earlier release has written, or that cannot be read.
    public static final HistoryLineage UNKNOWN = new HistoryLineage(Kind.UNKNOWN, "", 0, 0);

    /// How a history began.
    public enum Kind {
        /// The history began with a cluster that was founded without data.
        FOUNDED,
        /// The history began with existing data that belongs to no known history.
        EXISTING,
        /// The history began with a cluster that was restored from the parent history.
        RESTORED,
        /// The history began with `--force-new-cluster`.
        FORCED,
        /// The history began because the cluster could not continue the parent history.
        GAP,
        /// The pieces do not record how the history began.
        UNKNOWN
    }

    /// Whether this lineage names the given history as its parent in the same cluster, without a
    /// restore.
    public boolean continues(BackupHistory history) {
        return kind != Kind.RESTORED && parentId.equals(history.id());
    }

    @Override
    public String toString() {
        String source = parentId.isEmpty()
                ? "" : " history " + parentId + " at index " + parentIndex;
        return switch (kind) {
            case FOUNDED -> "founded empty";
            case EXISTING -> "begun with existing data";
            case RESTORED -> "restored from" + source;
            case FORCED -> parentId.isEmpty() ? "forced" : "forced after" + source;
            case GAP -> "begun after a gap in" + source;
            case UNKNOWN -> "of unknown origin";
        };
    }
}
