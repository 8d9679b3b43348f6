package kv.member.upkeep;

/// Whether a member's own data is clear, contradicted by a majority, or trusted by an operator.
/// Immutable.
///
/// @param revision the newest compaction that the verdict takes into account
record DataVerdict(Kind kind, long revision) {

    static final DataVerdict NONE = new DataVerdict(Kind.CLEAR, 0);

    /// The status of a member's data, which decides whether it may lead and send snapshots.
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
}
