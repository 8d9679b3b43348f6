package kv.client.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.metrics.Scrape;

/// Checks whether the other members have room for the clients of a member that stops. Stateless.
///
/// No member knows the endpoints that its clients have, so all clients of the stopped member are
/// assumed to move to the same other member. The alert `KvdNoRoomForFailover` has the same rule.
final class FailoverRules {

    /// A single user or proxy is refused from here on, because the last tenth is a reserve.
    private static final int SINGLE_USER_PERCENT = 90;

    private record Usage(MemberView member, double used, double limit) {
    }

    private FailoverRules() {
    }

    static Stream<Advice> roomForClients(Evidence evidence) {
        return Stream.of(
                check(evidence, "connections", "more memory, and check its limit of open files"),
                check(evidence, "streams", "more memory"),
                check(evidence, "watchers", "more memory or a higher --watcher-memory-percent"))
                .flatMap(Optional::stream);
    }

    /// Reports the pair of members with the largest shortage of a resource.
    private static Optional<Advice> check(Evidence evidence, String resource, String remedy) {
        List<Usage> usages = usages(evidence, resource);
        Optional<Advice> worst = Optional.empty();
        double worstPercent = SINGLE_USER_PERCENT;
        for (Usage stopped : usages) {
            for (Usage other : usages) {
                double percent = 100 * (stopped.used() + other.used()) / other.limit();
                if (!other.equals(stopped) && percent > worstPercent) {
                    worstPercent = percent;
                    worst = Optional.of(warning(stopped.member().shownName(),
                            other.member().shownName(), resource, percent, remedy));
                }
            }
        }
        return worst;
    }

    private static Advice warning(
            String stopped, String other, String resource, double percent, String remedy) {
        return Advice.of(Advice.Level.WARNING, "If " + stopped + " stops and its clients move to "
                + other + ", " + other + " needs " + (long) Math.ceil(percent)
                + " % of its room for " + resource + ".",
                "A single user may be refused from " + SINGLE_USER_PERCENT + " % on. Give each"
                        + " member " + remedy + "; see docs/memory.md#connections-and-watchers.",
                Topic.ROOM_FOR_CLIENTS);
    }

    /// Leaves out members without these metrics, such as etcd and earlier releases.
    private static List<Usage> usages(Evidence evidence, String resource) {
        Predicate<Map<String, String>> ofResource =
                labels -> resource.equals(labels.get("resource"));
        List<Usage> usages = new ArrayList<>();
        for (MemberView member : evidence.view().members()) {
            Scrape metrics = evidence.metrics().getOrDefault(member.id(), Scrape.of(""));
            double limit = metrics.value("kvd_client_capacity_limit", ofResource).orElse(0);
            if (limit > 0) {
                usages.add(new Usage(member,
                        metrics.value("kvd_client_capacity_used", ofResource).orElse(0), limit));
            }
        }
        return usages;
    }
}
