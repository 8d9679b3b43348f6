package kv.client.advice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Verdict;

/// The judgement of a cluster, as `kvsh status` and the console's overview show it. Immutable.
///
/// @param verdict the most severe problem, or that the cluster is healthy
/// @param further other problems, which the first does not explain
/// @param warnings coming trouble, which does not change the verdict
/// @param unchecked a sentence on the warnings for which the evidence is missing
public record ClusterHealth(Verdict verdict, List<Verdict> further, List<Advice> warnings,
        Optional<String> unchecked) {

    /// Judges a cluster.
    public static ClusterHealth of(Evidence evidence) {
        ClusterView view = evidence.view();
        Map<Boolean, List<Advice>> byIsProblem = Advisor.healthFindings(evidence).collect(
                Collectors.partitioningBy(advice -> advice.level() == Advice.Level.PROBLEM));
        List<Verdict> problems = Stream.of(Verdict.faults(view).stream().limit(1).toList(),
                Verdict.furtherStuckJoins(view), evidence.findings().faults(),
                byIsProblem.get(true).stream().map(ClusterHealth::concern).toList(),
                evidence.findings().safety().concerns()).flatMap(List::stream).toList();
        return new ClusterHealth(problems.isEmpty() ? Verdict.of(view) : problems.getFirst(),
                problems.stream().skip(1).toList(), byIsProblem.get(false), unchecked(evidence));
    }

    private static Verdict concern(Advice advice) {
        return new Verdict(Verdict.Level.CONCERN, advice.sentence(), advice.remedy(),
                advice.commands(), advice.topic());
    }

    private static Optional<String> unchecked(Evidence evidence) {
        ClusterView view = evidence.view();
        String subjects = Stream.of(
                        subject("certificates", view,
                                member -> SecurityRules.hasUnknownExpiry(evidence, member)),
                        subject("CAs and revocations", view,
                                member -> TrustRules.isUnchecked(evidence, member)),
                        subject("key history", view, memberView -> evidence.metrics().isEmpty()),
                        subject("peer URL", view,
                                member -> !evidence.findings().peerUrls().containsKey(member.id())))
                .flatMap(Optional::stream).collect(Collectors.joining("; "));
        return Optional.of("Unchecked: " + subjects + ".").filter(unused -> !subjects.isEmpty());
    }

    /// Leaves out the members without a status, which the verdict names.
    private static Optional<String> subject(
            String what, ClusterView view, Predicate<MemberView> isUnknown) {
        return view.members().stream().filter(member -> member.status().isPresent())
                .filter(isUnknown).map(MemberView::shownName).sorted()
                .reduce((names, name) -> names + ", " + name)
                .map(names -> "the " + what + " of " + names);
    }
}
