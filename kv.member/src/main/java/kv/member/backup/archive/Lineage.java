package kv.member.backup.archive;

/// Where a history comes from.
///
/// @param parent the id of the history that it follows; empty if there is none, or none is known
/// @param index the parent's entry that it follows
/// @param beginMs the time at which it began
public record Lineage(Kind kind, String parent, long index, long beginMs) {

    /// That of a history of an earlier release, or of one that cannot be read.
    public static final Lineage UNKNOWN = new Lineage(Kind.UNKNOWN, "", 0, 0);

    /// How a history began.
    public enum Kind {
        /// With a cluster that was founded without data.
        FOUNDED,
        /// With a cluster whose data is of no known history.
        EXISTING,
        /// With a cluster that was restored from the parent.
        RESTORED,
        /// With `--force-new-cluster`.
        FORCED,
        /// Because the cluster could not continue the parent.
        GAP,
        /// Nothing is recorded.
        UNKNOWN
    }

    /// Whether the cluster of a history went on with this one, without a restore.
    public boolean continues(History history) {
        return kind != Kind.RESTORED && parent.equals(history.id());
    }

    @Override
    public String toString() {
        String source = parent.isEmpty() ? "" : " history " + parent + " at index " + index;
        return switch (kind) {
            case FOUNDED -> "founded empty";
            case EXISTING -> "begun with existing data";
            case RESTORED -> "restored from" + source;
            case FORCED -> parent.isEmpty() ? "forced" : "forced after" + source;
            case GAP -> "begun after a gap in" + source;
            case UNKNOWN -> "of unknown origin";
        };
    }
}
