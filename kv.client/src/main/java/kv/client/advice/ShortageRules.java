package kv.client.advice;

import java.util.Optional;
import java.util.stream.Stream;
import kv.client.cluster.MemberView;
import kv.client.metrics.Scrape;

/// Reports the resources that a member has recently refused to clients. This is only a warning,
/// because clients that hold little are usually still served. Stateless.
final class ShortageRules {

    private ShortageRules() {
    }

    static Stream<Advice> refusedClients(Evidence evidence) {
        return Stream.of("connections", "streams", "watchers", "leases").flatMap(resource ->
                evidence.each((member, metrics) -> hasShortage(metrics, resource)
                        ? Optional.of(warning(evidence, member, resource)) : Optional.empty()));
    }

    private static boolean hasShortage(Scrape metrics, String resource) {
        return metrics.value("kvd_client_capacity_shortage",
                labels -> resource.equals(labels.get("resource"))).orElse(0) > 0;
    }

    private static Advice warning(Evidence evidence, MemberView member, String resource) {
        String holder = Optional.ofNullable(evidence.findings().shortages().get(member.id()))
                .map(report -> report.largestHolders().get(resource))
                .map(name -> " The largest holder was " + name + ".").orElse("");
        return Advice.of(Advice.Level.WARNING, member.shownName() + " has refused " + resource
                + " for lack of room in the last ten minutes." + holder,
                "Stop the client that leaks " + resource + ", or add capacity; see"
                        + " docs/memory.md#connections-and-watchers.", "");
    }
}
