package kv.member.upkeep;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import kv.member.upkeep.HashWatch.Held;

/// Which members, itself included, one member has seen contradicted or trusted. Immutable.
///
/// A contradiction is remembered after the member has been healed or replaced, because the
/// snapshots that it made earlier are still wrong. Only an operator's trust cancels it.
///
/// @param contradicted by member id: the applied index at which it was last seen contradicted
/// @param trusted the ids of the members that were trusted at the latest comparison
public record KnownVerdicts(Map<Long, Long> contradicted, Set<Long> trusted) {

    /// No verdicts, as at a member's start.
    public static final KnownVerdicts NONE = new KnownVerdicts(Map.of(), Set.of());

    /// Copies the collections.
    public KnownVerdicts {
        contradicted = Map.copyOf(contradicted);
        trusted = Set.copyOf(trusted);
    }

    /// Whether the state that a member had at a log index may be the state that was contradicted.
    /// Nobody knows when a difference began, so a contradiction covers all earlier indexes.
    public boolean contradicts(long memberId, long index) {
        return index <= contradicted.getOrDefault(memberId, -1L);
    }

    /// The verdicts after one more comparison. Each member is judged as it would judge itself,
    /// because it may be stopped before its own next comparison.
    ///
    /// @param appliedIndex this member's applied index when the comparison began
    /// @param ids finds the id for a member's name, if it is still a member
    KnownVerdicts after(List<Held> all, long appliedIndex, Function<String, Optional<Long>> ids) {
        Map<Long, Long> nowContradicted = new HashMap<>(contradicted);
        Set<Long> nowTrusted = new HashSet<>();
        for (Held held : all) {
            Optional<Long> id = ids.apply(held.member());
            if (held.trusted()) {
                id.ifPresent(nowTrusted::add);
            } else if (held.contradicted() || new Witnesses(held.member(), all).majority()
                    .filter(majority -> !majority.agrees()).isPresent()) {
                id.ifPresent(member -> nowContradicted.merge(member, appliedIndex, Math::max));
            }
        }
        nowContradicted.keySet().removeAll(nowTrusted);
        return new KnownVerdicts(nowContradicted, nowTrusted);
    }
}
