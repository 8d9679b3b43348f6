package kv.client.traffic;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.client.local.Answers;
import kv.client.local.MemberCalls;
import kv.client.local.Unknown;

/// The requests at all members that took longer than `--warning-unary-request-duration`. A member
/// keeps a group for an hour after its latest request.
///
/// @param groups the highest total time first
/// @param dropped the number of slow requests whose groups had to make room for newer ones
/// @param answered the number of members that have answered
/// @param unknown the members whose requests are missing
public record SlowGroups(List<Group> groups, long dropped,
        int answered, List<Unknown> unknown) {

    /// The slow requests of one kind from one client.
    ///
    /// @param call such as `KV/Range`
    /// @param stages where `total` went, in this order: `waiting`, `consensus` (with the disk),
    ///     `apply`, `read` and `sending`
    /// @param members those that have served them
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

    /// Asks all members.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static SlowGroups read(MemberCalls calls) {
        Answers<SlowGroups> answers = calls.askAll("slow", new JsonObject(), SlowGroups::ofMember);
        Map<List<String>, Group> groups = new LinkedHashMap<>();
        answers.values().stream().flatMap(one -> one.groups.stream()).forEach(group -> groups.merge(
                List.of(group.call, group.prefix, group.user, group.address), group, Group::plus));
        return new SlowGroups(
                groups.values().stream().sorted(Comparator.comparing(Group::total).reversed())
                        .toList(),
                answers.values().stream().mapToLong(SlowGroups::dropped).sum(),
                answers.values().size(), answers.unknown());
    }

    private static SlowGroups ofMember(String member, JsonObject json) {
        return new SlowGroups(json.getAsJsonArray("groups").asList().stream()
                .map(one -> group(one.getAsJsonObject(), member)).toList(),
                json.get("dropped").getAsLong(), 1, List.of());
    }

    private static Group group(JsonObject json, String member) {
        Map<String, Duration> stages = new LinkedHashMap<>();
        json.getAsJsonObject("stages_ns").asMap()
                .forEach((stage, time) -> stages.put(stage, Duration.ofNanos(time.getAsLong())));
        return new Group(json.get("call").getAsString(), json.get("prefix").getAsString(),
                json.get("user").getAsString(), json.get("address").getAsString(),
                json.get("count").getAsLong(),
                stages.values().stream().reduce(Duration.ZERO, Duration::plus),
                Duration.ofNanos(json.get("longest_ns").getAsLong()),
                Instant.parse(json.get("latest").getAsString()), stages, List.of(member));
    }
}
