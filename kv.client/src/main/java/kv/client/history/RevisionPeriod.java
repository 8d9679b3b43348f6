package kv.client.history;

/// The changes that lead from one revision to a later one. Immutable.
///
/// @param from the revision before the first change; 0 for the beginning of the history
/// @param to the revision of the last change; 0 for the current one
public record RevisionPeriod(long from, long to) {

    /// The whole history.
    public static final RevisionPeriod ALL = new RevisionPeriod(0, 0);

    /// The change of one revision.
    public static RevisionPeriod of(long revision) {
        return new RevisionPeriod(revision - 1, revision);
    }
}
