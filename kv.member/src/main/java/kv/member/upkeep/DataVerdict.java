package kv.member.upkeep;

/// Whether a member's own data is clear, contradicted by a majority, or trusted by an operator.
/// Immutable.
///
/// @param revision only a compaction after this revision changes the verdict
record DataVerdict(Kind kind, long revision) {

    static final DataVerdict NONE = new DataVerdict(Kind.CLEAR, 0);

    /// The status of a member's data, which decides whether it may serve that data and lead.
    enum Kind {
        /// No comparison contradicts the data.
        CLEAR,
        /// A majority of the voters agrees on different data.
        CONTRADICTED,
        /// An operator has declared the data correct, whatever the other members have.
        TRUSTED
    }

    /// The verdict after a comparison. Only a newer compaction changes it, because the members
    /// that respond, and the compactions that they have finished, vary between comparisons.
    DataVerdict afterComparison(VoterChecksums.Majority majority) {
        if (majority.revision() <= revision || kind == Kind.TRUSTED && !majority.agrees()) {
            return this;
        }
        return new DataVerdict(majority.agrees() ? Kind.CLEAR : Kind.CONTRADICTED,
                majority.revision());
    }

    /// The verdict after a majority has had other live keys. Equal live keys never end a verdict,
    /// because the history may still differ.
    ///
    /// @param differingRevision this member's revision in that comparison. One below this verdict's
    ///     revision is of a difference that a compaction has removed since
    DataVerdict afterDifferentKeys(long differingRevision) {
        return kind == Kind.CLEAR && differingRevision >= revision
                ? new DataVerdict(Kind.CONTRADICTED, differingRevision) : this;
    }
}
