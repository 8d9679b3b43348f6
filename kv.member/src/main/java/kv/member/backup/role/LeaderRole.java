package kv.member.backup.role;

import java.util.OptionalLong;
import java.util.function.LongSupplier;

/// The role of a member that leads one Raft term.
///
/// @param leadingTerm returns the term in which this member leads and has applied an entry, or 0
/// @param newestAppliedTerm returns the term of the last applied entry
public record LeaderRole(long term, LongSupplier leadingTerm, LongSupplier newestAppliedTerm)
        implements WriterRole {

    @Override
    public boolean isActive() {
        return leadingTerm.getAsLong() == term;
    }

    @Override
    public boolean hasEnded() {
        return newestAppliedTerm.getAsLong() != term;
    }

    @Override
    public OptionalLong completeUntilMs(long appliedTerm, long nowMs) {
        return appliedTerm == term ? OptionalLong.of(nowMs) : OptionalLong.empty();
    }
}
