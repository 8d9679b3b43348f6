package kv.client.limit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.report.LimitsReport;
import kv.client.access.AccessReader;
import kv.client.local.MemberAnswers;
import kv.client.local.MemberCalls;
import kv.client.local.MissingAnswer;

/// The rate limits of all members. Each member keeps its own, so they differ if one has missed a
/// change. The methods need no quorum, return the limits after the change, and throw a
/// [KvException] if the caller is not root or the limit is invalid.
///
/// @param entries users first, then addresses, by name
/// @param members the members that have answered
/// @param missingAnswers the members that have not answered, or cannot save their limits
public record ClusterLimits(List<Entry> entries, List<String> members,
        List<MissingAnswer> missingAnswers) {

    /// One limit, combined over the members that have it.
    ///
    /// @param members the members that have the limit
    /// @param refusedCount the number of calls refused since the limit was set, or since the
    ///     members' start
    public record Entry(ClientLimit limit, List<String> members, long refusedCount) {

        private Entry plus(Entry other) {
            return new Entry(limit, Stream.concat(members.stream(), other.members.stream())
                    .toList(), refusedCount + other.refusedCount);
        }
    }

    /// Reads the limits of all members.
    public static ClusterLimits read(MemberCalls calls) {
        return ask(calls, "limits", MemberCalls.NO_REQUEST);
    }

    /// Sets a limit at all members, replacing any earlier limit for the same user or address.
    public static ClusterLimits set(MemberCalls calls, ClientLimit limit) {
        return ask(calls, "set-limit", limit.toRecord());
    }

    /// Lifts a limit at all members that have it.
    public static ClusterLimits lift(MemberCalls calls, ClientLimit.Subject subject) {
        return ask(calls, "lift-limit",
                new ClientLimit(subject, OptionalLong.empty(), OptionalLong.empty()).toRecord());
    }

    /// Lifts all limits at all members.
    public static ClusterLimits liftAll(MemberCalls calls) {
        return ask(calls, "lift-all-limits", MemberCalls.NO_REQUEST);
    }

    /// Returns a warning if a limit is for a user that the cluster does not have. Empty if the
    /// users cannot be listed, as without a quorum.
    public static Optional<String> unknownUserWarning(
            MemberCalls calls, ClientLimit.Subject subject) {
        try {
            if (subject.kind() != ClientLimit.Kind.USER
                    || new AccessReader(calls.briefCaller()).users(0).containsKey(subject.name())) {
                return Optional.empty();
            }
            return Optional.of("The cluster has no " + subject
                    + ". If the name is wrong, lift this limit.");
        } catch (KvException unknown) {
            return Optional.empty();
        }
    }

    /// The limits that only some of the answering members have.
    public List<MissingLimit> missingLimits() {
        Map<ClientLimit.Subject, List<Entry>> bySubject = entries.stream().collect(Collectors
                .groupingBy(one -> one.limit.subject(), LinkedHashMap::new, Collectors.toList()));
        List<MissingLimit> missing = new ArrayList<>();
        for (List<Entry> variants : bySubject.values()) {
            List<String> lacking = new ArrayList<>(members);
            variants.forEach(variant -> lacking.removeAll(variant.members));
            if (!lacking.isEmpty()) {
                Entry commonest =
                        Collections.max(variants, Comparator.comparing(one -> one.members.size()));
                missing.add(new MissingLimit(commonest.limit, List.copyOf(lacking)));
            }
        }
        return missing;
    }

    private static ClusterLimits ask(MemberCalls calls, String name, Object request) {
        return of(calls.askAll(name, request, LimitsReport.class, ClusterLimits::ofMember));
    }

    static ClusterLimits ofMember(String member, LimitsReport report) {
        List<Entry> entries = report.limits().stream()
                .map(row -> new Entry(ClientLimit.of(row), List.of(member), row.refused()))
                .toList();
        return new ClusterLimits(entries, List.of(member), report.unsaved() == null ? List.of()
                : List.of(new MissingAnswer(member,
                        "it applies its limits, but a restart would undo"
                                + " the last change: " + report.unsaved())));
    }

    /// Combines reports that the caller has fetched itself, given by the members' names.
    public static ClusterLimits ofReports(Map<String, LimitsReport> reports) {
        return combine(reports.entrySet().stream()
                .map(report -> ofMember(report.getKey(), report.getValue())).toList(), List.of());
    }

    static ClusterLimits of(MemberAnswers<ClusterLimits> answers) {
        return combine(answers.values(), answers.missingAnswers());
    }

    private static ClusterLimits combine(
            List<ClusterLimits> answers, List<MissingAnswer> missingAnswers) {
        Map<ClientLimit, Entry> entries = new LinkedHashMap<>();
        List<String> members = new ArrayList<>();
        List<MissingAnswer> unknown = new ArrayList<>(missingAnswers);
        for (ClusterLimits one : answers) {
            one.entries.forEach(entry -> entries.merge(entry.limit, entry, Entry::plus));
            members.addAll(one.members);
            unknown.addAll(one.missingAnswers);
        }
        return new ClusterLimits(entries.values().stream().sorted(
                Comparator.comparing((Entry entry) -> entry.limit().subject().kind())
                        .thenComparing(entry -> entry.limit().subject().name())).toList(),
                List.copyOf(members), List.copyOf(unknown));
    }
}
