package kv.client.advice;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.metrics.Scrape;
import kv.client.quota.StoreRoom;

/// The rules about prefix quotas. They only warn, because a full prefix harms no other client, and
/// they read metrics, so that they need no role. Stateless.
public final class QuotaRules {

    /// Every member that enforces quotas has this metric.
    private static final String INVALID = "kvd_prefix_quota_invalid_definitions";
    private static final String LIMIT = "kvd_prefix_quota_limit";
    private static final String ENFORCED = "kvd_prefix_quota_enforced";
    /// The same as in the alert `KvdPrefixQuotaNearlyFull`.
    private static final int WARNING_PERCENT = 80;
    private static final int MAX_NAMED_PREFIXES = 3;

    private QuotaRules() {
    }

    /// Whether the metrics of any member cover quotas. If not, these rules find nothing.
    public static boolean canJudge(Evidence evidence) {
        return evidence.metrics().values().stream()
                .anyMatch(scrape -> scrape.value(INVALID).isPresent());
    }

    static Stream<Advice> notEnforced(Evidence evidence) {
        boolean hasQuotas = false;
        Set<String> names = new TreeSet<>();
        for (MemberView member : evidence.view().members()) {
            Scrape scrape = evidence.metrics().get(member.id());
            if (scrape != null && !scrape.isEmpty()) {
                hasQuotas |= scrape.value(LIMIT).isPresent();
                if (scrape.value(INVALID).isEmpty()) {
                    names.add(member.shownName());
                }
            }
        }
        if (!hasQuotas || names.isEmpty()) {
            return Stream.empty();
        }
        return warning("Quotas are not enforced by " + String.join(", ", names) + ".",
                "Clients of etcd and of kvd up to 0.7.0 can exceed a quota. Upgrade such members.",
                Topic.PREFIX_QUOTAS);
    }

    static Stream<Advice> invalidDefinitions(Evidence evidence) {
        long count = 0;
        for (Scrape scrape : evidence.metrics().values()) {
            count = Math.max(count, (long) scrape.value(INVALID).orElse(0));
        }
        if (count == 0) {
            return Stream.empty();
        }
        return warning(count + (count == 1 ? " quota definition is" : " quota definitions are")
                + " invalid and ignored.", "Read the reason, then set or remove the quota:",
                Topic.PREFIX_QUOTAS);
    }

    /// Only voters count, because a member without a vote limits nobody's writes.
    static Stream<Advice> noRoomInStore(Evidence evidence) {
        long storeBytes = evidence.view().members().stream().filter(member -> !member.learner())
                .flatMap(member -> member.status().stream())
                .mapToLong(StatusResponse::getDbSizeQuota).filter(bytes -> bytes > 0)
                .min().orElse(0);
        double sumBytes = evidence.metrics().values().stream()
                .mapToDouble(QuotaRules::enforcedSumBytes).max().orElse(0);
        return StoreRoom.shortage(sumBytes, storeBytes).stream()
                .flatMap(sentence -> warning(sentence, StoreRoom.REMEDY, Topic.PREFIX_QUOTAS));
    }

    private static double enforcedSumBytes(Scrape scrape) {
        Map<String, Double> enforced = scrape.by("prefix", ENFORCED, labels -> true);
        return scrape.value(LIMIT, labels -> "bytes".equals(labels.get("resource"))
                && enforced.getOrDefault(labels.get("prefix"), 0.0) > 0).orElse(0);
    }

    static Stream<Advice> nearlyFull(Evidence evidence) {
        Map<String, Long> percents = new TreeMap<>();
        for (Scrape scrape : evidence.metrics().values()) {
            addNearlyFull(scrape, "bytes", percents);
            addNearlyFull(scrape, "keys", percents);
        }
        if (percents.isEmpty()) {
            return Stream.empty();
        }
        String fullest = percents.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_NAMED_PREFIXES)
                .map(entry -> entry.getKey() + " (" + entry.getValue() + " %)")
                .collect(Collectors.joining(", "));
        int moreCount = percents.size() - MAX_NAMED_PREFIXES;
        return warning("Prefixes near or at their quota: " + fullest
                + (moreCount > 0 ? " and " + moreCount + " more." : "."),
                "Delete keys there, or raise the quota. Other prefixes are not affected.",
                Topic.FULL_PREFIX);
    }

    private static void addNearlyFull(Scrape scrape, String resource, Map<String, Long> percents) {
        Predicate<Map<String, String>> labels = all -> resource.equals(all.get("resource"));
        Map<String, Double> used = scrape.by("prefix", "kvd_prefix_quota_used", labels);
        scrape.by("prefix", LIMIT, labels).forEach((prefix, limit) -> {
            long percent = (long) (100 * used.getOrDefault(prefix, 0.0) / limit);
            // A limit of 0 freezes a prefix on purpose.
            if (limit > 0 && percent >= WARNING_PERCENT) {
                percents.merge(prefix, percent, Math::max);
            }
        });
    }

    private static Stream<Advice> warning(String sentence, String remedy, Topic topic) {
        return Stream.of(
                new Advice(Advice.Level.WARNING, sentence, remedy, List.of("quota list"), topic));
    }
}
