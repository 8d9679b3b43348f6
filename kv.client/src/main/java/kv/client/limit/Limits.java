package kv.client.limit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kv.api.report.LimitsReport;
import kv.client.local.Answers;
import kv.client.local.MemberCalls;
import kv.client.local.Unknown;

/// The rate limits of all members. Each member keeps its own, so they differ if one has missed a
/// change. The methods need no quorum, return the limits after the change, and throw a
/// [kv.api.KvException] if the caller is not root or the limit is invalid.
///
/// @param entries users first, then addresses, by name
/// @param members the members that have answered
/// @param unknown the members that have not answered, or cannot save their limits
public record Limits(List<Entry> entries, List<String> members, List<Unknown> unknown) {

    /// One limit, combined over the members that have it.
    ///
    /// @param members the members that have the limit
    /// @param refused the number of calls refused since the limit was set, or since the members'
    ///     start
    public record Entry(Limit limit, List<String> members, long refused) {

        private Entry plus(Entry other) {
            return new Entry(limit, Stream.concat(members.stream(), other.members.stream())
                    .toList(), refused + other.refused);
        }
    }

    /// Reads the limits of all members.
    public static Limits read(MemberCalls calls) {
        return ask(calls, "limits", MemberCalls.NO_REQUEST);
    }

    /// Sets a limit at all members, replacing any earlier limit for the same user or address.
    public static Limits set(MemberCalls calls, Limit limit) {
        return ask(calls, "set-limit", limit.toRecord());
    }

    /// Lifts a limit at all members that have it.
    public static Limits lift(MemberCalls calls, Limit.Subject subject) {
        return ask(calls, "lift-limit",
                new Limit(subject, OptionalLong.empty(), OptionalLong.empty()).toRecord());
    }

    /// Lifts all limits at all members.
    public static Limits liftAll(MemberCalls calls) {
        return ask(calls, "lift-all-limits", MemberCalls.NO_REQUEST);
    }

    private static Limits ask(MemberCalls calls, String name, Object request) {
        return of(calls.askAll(name, request, LimitsReport.class, Limits::ofMember));
    }

    static Limits ofMember(String member, LimitsReport report) {
        List<Entry> entries = report.limits().stream()
                .map(row -> new Entry(Limit.of(row), List.of(member), row.refused())).toList();
        return new Limits(entries, List.of(member), report.unsaved() == null ? List.of()
                : List.of(new Unknown(member, "it applies its limits, but a restart would undo"
                        + " the last change: " + report.unsaved())));
    }

    static Limits of(Answers<Limits> answers) {
        Map<Limit, Entry> entries = new LinkedHashMap<>();
        List<String> members = new ArrayList<>();
        List<Unknown> unknown = new ArrayList<>(answers.unknown());
        for (Limits one : answers.values()) {
            one.entries.forEach(entry -> entries.merge(entry.limit, entry, Entry::plus));
            members.addAll(one.members);
            unknown.addAll(one.unknown);
        }
        return new Limits(entries.values().stream().sorted(
                Comparator.comparing((Entry entry) -> entry.limit().subject().kind())
                        .thenComparing(entry -> entry.limit().subject().name())).toList(),
                List.copyOf(members), List.copyOf(unknown));
    }
}
