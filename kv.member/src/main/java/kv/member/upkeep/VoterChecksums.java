package kv.member.upkeep;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kv.member.upkeep.DigestMonitor.MemberChecksums;

/// The digests and hashes of the voters, by which the data of one member is judged. Immutable.
///
/// Learners do not count: they often have a copy of one leader's state, and there may be any number
/// of them.
///
/// @param judgedMember the name of the member that is judged
/// @param all the checksums of the judged member and of all voters, including those that hold none
///     or have not responded
record VoterChecksums(String judgedMember, List<MemberChecksums> all) {

    /// A revision at which a majority of the voters has the same data.
    ///
    /// @param agrees whether the judged member has that data too
    record Majority(long revision, boolean agrees) {
    }

    /// The number of voters that must agree: a majority, and at least two, because one voter alone
    /// cannot outvote another member.
    static long quorum(List<MemberChecksums> all) {
        return Math.max(2, all.stream().filter(MemberChecksums::voter).count() / 2 + 1);
    }

    /// The newest of the judged member's compactions on whose data a majority of the voters agrees.
    Optional<Majority> majority() {
        return DigestMonitor.holdersByValue(all).entrySet().stream().flatMap(subject ->
                majorityAmong(subject.getValue().values(), subject.getKey().revision()).stream())
                .findFirst();
    }

    /// The majority in one comparison, if the judged member has taken part in it.
    ///
    /// A majority with other data counts only if it is one without the voters that are contradicted
    /// themselves. So the contradicted voters stay a minority, whatever they differ in. Nor does it
    /// count against data that an operator trusts at another voter.
    ///
    /// @param groups the members that were compared, grouped by their data
    Optional<Majority> majorityAmong(Collection<List<String>> groups, long revision) {
        Optional<List<String>> own = groupOfJudgedMember(groups);
        if (own.isEmpty()) {
            return Optional.empty();
        }
        if (DigestMonitor.isQuorum(own.get(), all)) {
            return Optional.of(new Majority(revision, true));
        }
        Set<String> witnesses = voters(held -> !held.contradicted());
        boolean contradicts = count(own.get(), voters(MemberChecksums::trusted)) == 0
                && groups.stream().anyMatch(same -> count(same, witnesses) >= quorum(all));
        return contradicts ? Optional.of(new Majority(revision, false)) : Optional.empty();
    }

    private Set<String> voters(Predicate<MemberChecksums> condition) {
        return all.stream().filter(MemberChecksums::voter).filter(condition)
                .map(MemberChecksums::member).collect(Collectors.toSet());
    }

    /// The revision of a dispute that forbids a snapshot for `receiver`; empty if there is none. It
    /// is the newest compaction that a quorum of voters holds without the receiver, if at most half
    /// of them agree with the judged member. That member's snapshot would then decide by chance
    /// which data becomes that of the majority. A voter that is already contradicted does not
    /// count.
    OptionalLong disputedRevision(String receiver) {
        Set<String> voters =
                voters(held -> !held.contradicted() && !held.member().equals(receiver));
        for (var subject : DigestMonitor.holdersByValue(all).entrySet()) {
            Collection<List<String>> groups = subject.getValue().values();
            long compared = groups.stream().mapToLong(same -> count(same, voters)).sum();
            Optional<List<String>> own = groupOfJudgedMember(groups);
            if (own.isPresent() && compared >= quorum(all)) {
                return 2 * count(own.get(), voters) > compared
                        ? OptionalLong.empty() : OptionalLong.of(subject.getKey().revision());
            }
        }
        return OptionalLong.empty();
    }

    private Optional<List<String>> groupOfJudgedMember(Collection<List<String>> groups) {
        return groups.stream().filter(same -> same.contains(judgedMember)).findAny();
    }

    private static long count(List<String> members, Set<String> among) {
        return members.stream().filter(among::contains).count();
    }
}
