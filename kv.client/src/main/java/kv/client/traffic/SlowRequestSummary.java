package kv.client.traffic;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.api.report.SlowRequestsReport;
import kv.client.local.MemberAnswers;
import kv.client.local.MemberCalls;
import kv.client.local.MissingAnswer;

/// The requests at all members that took longer than `--warning-unary-request-duration`. A member
/// keeps a group for an hour after its latest request.
///
/// @param groups the highest total time first
/// @param droppedCount the number of slow requests whose groups were evicted by newer groups
/// @param answeredCount the number of members that have answered
/// @param missingAnswers the members whose requests are missing
public record SlowRequestSummary(List<Group> groups, long droppedCount,
        int answeredCount, List<MissingAnswer> missingAnswers) {

    /// The slow requests of one kind from one client.
    ///
    /// @param call such as `KV/Range`
    /// @param stages `total` divided by stage, in this order: `waiting`, `consensus` (with the
    ///     disk), `apply`, `read` and `sending`
    /// @param members the members that have served the requests
    public record Group(String call, String prefix, String user, String address, long count,
            Duration total, Duration longest, Instant latest, Map<String, Duration> stages,
            List<String> members) {

        private Group plus(Group other) {
            Map<String, Duration> sums = new LinkedHashMap<>(stages);
            other.stages.forEach((stage, time) -> sums.merge(stage, time, Duration::plus));
            return new Group(call, prefix, user, address, count + other.count,
                    total.plus(other.total), Collections.max(List.of(longest, other.longest)),
                    Collections.max(List.of(latest, other.latest)), sums,
                    Stream.concat(members.stream(), other.members.stream()).toList());
        }
    }

    /// Reads and merges the slow requests of all members.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static SlowRequestSummary read(MemberCalls calls) {
        MemberAnswers<SlowRequestSummary> answers = calls.askAll("slow", MemberCalls.NO_REQUEST,
                SlowRequestsReport.class, SlowRequestSummary::ofMember);
        Map<List<String>, Group> groups = new LinkedHashMap<>();
        answers.values().stream().flatMap(one -> one.groups.stream()).forEach(group -> groups.merge(
                List.of(group.call, group.prefix, group.user, group.address), group, Group::plus));
        return new SlowRequestSummary(
                groups.values().stream().sorted(Comparator.comparing(Group::total).reversed())
                        .toList(),
                answers.values().stream().mapToLong(SlowRequestSummary::droppedCount).sum(),
                answers.values().size(), answers.missingAnswers());
    }

    private static SlowRequestSummary ofMember(String member, SlowRequestsReport report) {
        return new SlowRequestSummary(
                report.groups().stream().map(one -> group(one, member)).toList(),
                report.dropped(), 1, List.of());
    }

    private static Group group(SlowRequestsReport.Group given, String member) {
        Map<String, Duration> stages = new LinkedHashMap<>();
        given.stagesNs().forEach((stage, ns) -> stages.put(stage, Duration.ofNanos(ns)));
        return new Group(given.call(), given.prefix(), given.user(), given.address(), given.count(),
                stages.values().stream().reduce(Duration.ZERO, Duration::plus),
                Duration.ofNanos(given.longestNs()), Instant.parse(given.latest()), stages,
                List.of(member));
    }
}
