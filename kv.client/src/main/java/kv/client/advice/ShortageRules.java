package kv.client.advice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.metrics.Scrape;

/// Reports the resources that a member has recently refused to clients, and its overloads. These
/// are only warnings, because clients that ask for little are usually still served. Stateless.
final class ShortageRules {

    private ShortageRules() {
    }

    static Stream<Advice> refusedClients(Evidence evidence) {
        return Stream.of("connections", "streams", "watchers", "leases").flatMap(resource ->
                evidence.each((member, metrics) -> hasShortage(metrics, resource)
                        ? Optional.of(warning(evidence, member, resource)) : Optional.empty()));
    }

    static Stream<Advice> overloadedMembers(Evidence evidence) {
        return Stream.of("reads", "writes", "logins").flatMap(kind ->
                evidence.each((member, metrics) -> hasShortage(metrics, kind)
                        ? Optional.of(overload(evidence, member, kind, metrics))
                        : Optional.empty()));
    }

    private static Advice overload(
            Evidence evidence, MemberView member, String kind, Scrape metrics) {
        String example = holder(evidence, member, kind)
                .map(call -> " One of them was " + call + ".").orElse("");
        return new Advice(Advice.Level.WARNING, member.shownName() + " was overloaded in the last"
                + " ten minutes, and had no time for some " + kind + "." + example
                + (kind.equals("writes") ? refusedWrites(metrics) : ""),
                "Find the busiest client and limit it, or add capacity; see"
                        + " docs/recovery.md#a-member-is-overloaded.",
                List.of("top --clients"), Topic.OVERLOAD);
    }

    private static String refusedWrites(Scrape metrics) {
        String counts = metrics.by("reason", "kvd_proposals_refused_total", labels -> true)
                .entrySet().stream().filter(count -> count.getValue() > 0)
                .map(count -> count.getValue().longValue() + " for " + count.getKey())
                .collect(Collectors.joining(", "));
        return counts.isEmpty() ? "" : " Since its start, it has refused " + counts + ".";
    }

    private static Optional<String> holder(Evidence evidence, MemberView member, String resource) {
        return Optional.ofNullable(evidence.findings().shortages().get(member.id()))
                .map(report -> report.largestHolders().get(resource));
    }

    private static boolean hasShortage(Scrape metrics, String resource) {
        return metrics.value("kvd_client_capacity_shortage",
                labels -> resource.equals(labels.get("resource"))).orElse(0) > 0;
    }

    private static Advice warning(Evidence evidence, MemberView member, String resource) {
        String holder = holder(evidence, member, resource)
                .map(name -> " The largest holder was " + name + ".").orElse("");
        return Advice.of(Advice.Level.WARNING, member.shownName() + " has refused " + resource
                + " for lack of room in the last ten minutes." + holder,
                "Stop the client that leaks " + resource + ", or add capacity; see"
                        + " docs/memory.md#connections-and-watchers.", Topic.ROOM_FOR_CLIENTS);
    }
}
