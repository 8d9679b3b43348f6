package kv.member.upkeep;

/// What a member knows about its own data. Immutable.
///
/// @param revision the newest compaction that the verdict takes into account
record Verdict(Kind kind, long revision) {

    static final Verdict NONE = new Verdict(Kind.CLEAR, 0);

    /// Whether the data may spread.
    enum Kind {
        /// Nothing speaks against the data.
        CLEAR,
        /// A majority of the voters has other data.
        CONTRADICTED,
        /// An operator has said that the data is right, whatever the others have.
        TRUSTED
    }

    /// The verdict after a comparison. Only a newer compaction changes it, because the members
    /// that respond, and the compactions that they have finished, vary between comparisons.
    Verdict after(Witnesses.Majority majority) {
        if (majority.revision() <= revision || kind == Kind.TRUSTED && !majority.agrees()) {
            return this;
        }
        return new Verdict(majority.agrees() ? Kind.CLEAR : Kind.CONTRADICTED, majority.revision());
    }
}
