package kv.member.upkeep;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import kv.member.upkeep.DigestMonitor.MemberChecksums;

/// Which members, itself included, one member has seen contradicted or trusted. Immutable.
///
/// A contradiction is remembered after the member has been healed or replaced, because the
/// snapshots that it made earlier are still wrong. Only an operator's trust cancels it.
///
/// @param contradictedUpToIndex by member id: the applied index at which it was last seen
///     contradicted
/// @param trustedIds the ids of the members that were trusted at the latest comparison
public record KnownDataVerdicts(Map<Long, Long> contradictedUpToIndex, Set<Long> trustedIds) {

    /// No verdicts, as at a member's start.
    public static final KnownDataVerdicts NONE = new KnownDataVerdicts(Map.of(), Set.of());

    /// Copies the collections.
    public KnownDataVerdicts {
        contradictedUpToIndex = Map.copyOf(contradictedUpToIndex);
        trustedIds = Set.copyOf(trustedIds);
    }

    /// Whether the state that a member had at a log index may be the state that was contradicted.
    /// Nobody knows when a difference began, so a contradiction covers all earlier indexes.
    public boolean isContradictedAt(long memberId, long index) {
        return index <= contradictedUpToIndex.getOrDefault(memberId, -1L);
    }

    /// The verdicts after one more comparison. Each member is judged as it would judge itself,
    /// because it may be stopped before its own next comparison.
    ///
    /// @param appliedIndex this member's applied index when the comparison began
    /// @param ids finds the id for a member's name, if it is still a member
    KnownDataVerdicts afterComparison(List<MemberChecksums> all, long appliedIndex,
            Function<String, Optional<Long>> ids) {
        Map<Long, Long> nowContradicted = new HashMap<>(contradictedUpToIndex);
        Set<Long> nowTrusted = new HashSet<>();
        for (MemberChecksums held : all) {
            Optional<Long> id = ids.apply(held.member());
            if (held.trusted()) {
                id.ifPresent(nowTrusted::add);
            } else if (held.contradicted() || new VoterChecksums(held.member(), all).majority()
                    .filter(majority -> !majority.agrees()).isPresent()) {
                id.ifPresent(member -> nowContradicted.merge(member, appliedIndex, Math::max));
            }
        }
        nowContradicted.keySet().removeAll(nowTrusted);
        return new KnownDataVerdicts(nowContradicted, nowTrusted);
    }
}
