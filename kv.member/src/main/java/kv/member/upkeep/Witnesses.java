package kv.member.upkeep;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import kv.member.upkeep.HashWatch.Held;

/// What the digests and hashes of the voters say about the data of one member. Immutable.
///
/// Learners are no witnesses: they often have a copy of one leader's state, and there may be any
/// number of them.
///
/// @param self the name of the member that is judged
/// @param all that member and all voters, also those that hold nothing or have not responded
record Witnesses(String self, List<Held> all) {

    /// A compaction after which a majority of the voters has the same data.
    ///
    /// @param agrees whether the member has that data too
    record Majority(long revision, boolean agrees) {
    }

    /// The number of voters that must agree. One voter alone outweighs nobody.
    static long quorum(List<Held> all) {
        return Math.max(2, all.stream().filter(Held::voter).count() / 2 + 1);
    }

    /// The newest such compaction of those that the member holds.
    Optional<Majority> majority() {
        for (var subject : HashWatch.holdersByValue(all).entrySet()) {
            Collection<List<String>> groups = subject.getValue().values();
            Optional<List<String>> most =
                    groups.stream().filter(same -> HashWatch.isQuorum(same, all)).findAny();
            if (most.isPresent() && own(groups).isPresent()) {
                return Optional.of(
                        new Majority(subject.getKey().revision(), most.get().contains(self)));
            }
        }
        return Optional.empty();
    }

    /// The newest compaction that enough voters hold to serve without the receiver of a snapshot,
    /// if at most half of them agree with the member. Its snapshot would then decide by chance
    /// which data becomes that of the majority. A voter that is already contradicted does not
    /// count.
    OptionalLong dispute(String receiver) {
        Set<String> voters = all.stream().filter(held -> held.voter() && !held.contradicted())
                .map(Held::member).filter(name -> !name.equals(receiver))
                .collect(Collectors.toSet());
        for (var subject : HashWatch.holdersByValue(all).entrySet()) {
            Collection<List<String>> groups = subject.getValue().values();
            long compared = groups.stream().mapToLong(same -> count(same, voters)).sum();
            Optional<List<String>> own = own(groups);
            if (own.isPresent() && compared >= quorum(all)) {
                return 2 * count(own.get(), voters) > compared
                        ? OptionalLong.empty() : OptionalLong.of(subject.getKey().revision());
            }
        }
        return OptionalLong.empty();
    }

    private Optional<List<String>> own(Collection<List<String>> groups) {
        return groups.stream().filter(same -> same.contains(self)).findAny();
    }

    private static long count(List<String> members, Set<String> among) {
        return members.stream().filter(among::contains).count();
    }
}
