package kv.member.quota;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.store.quota.PrefixQuota;
import kv.store.quota.QuotaCounter;
import kv.store.quota.QuotaTable;

/// Adds and removes the series of metrics as quotas come and go. Confined to kvd-apply.
public final class QuotaMetrics implements QuotaCounter.Listener {
    private static final String USED = "kvd_prefix_quota_used";
    private static final String LIMIT = "kvd_prefix_quota_limit";
    private static final String ENFORCED = "kvd_prefix_quota_enforced";
    private static final String REFUSED = "kvd_prefix_quota_refused_total";

    private final MetricRegistry metrics;
    private final MetricRegistry.Gauge invalidDefinitions;
    private Set<Shown> shown = Set.of();

    private record Shown(PrefixQuota quota, boolean counted) {
        Map<String, String> labels() {
            return Map.of("prefix", quota.definition().prefix());
        }

        Map<String, String> labels(String resource) {
            Map<String, String> labels = new TreeMap<>(labels());
            labels.put("resource", resource);
            return labels;
        }
    }

    public QuotaMetrics(MetricRegistry metrics) {
        this.metrics = metrics;
        invalidDefinitions = metrics.gauge("kvd_prefix_quota_invalid_definitions",
                "The definitions of prefix quotas that are ignored.", Map.of());
    }

    @Override
    public void onQuotas(QuotaTable before, QuotaTable now) {
        Set<Shown> wanted = new LinkedHashSet<>();
        for (PrefixQuota quota : now.quotas()) {
            wanted.add(new Shown(quota, quota.usage().isCounted()));
        }
        for (Shown one : shown) {
            if (!wanted.contains(one)) {
                remove(one);
            }
        }
        for (Shown one : wanted) {
            if (!shown.contains(one)) {
                add(one);
            }
        }
        shown = wanted;
        invalidDefinitions.set(now.invalid().size());
    }

    private void add(Shown one) {
        PrefixQuota quota = one.quota();
        metrics.gauge(ENFORCED, "1 if writes above the quota of a prefix are refused.",
                one.labels(), () -> quota.isEnforced() ? 1 : 0);
        metrics.counter(REFUSED, "The writes that the quota of a prefix has refused.",
                one.labels(), quota.usage().refusedWrites()::sum);
        addResource(one, "bytes", quota.definition().bytes(), quota.usage()::bytes);
        addResource(one, "keys", quota.definition().keys(), quota.usage()::keys);
    }

    private void addResource(Shown one, String resource, Long limit, DoubleSupplier used) {
        Map<String, String> labels = one.labels(resource);
        if (limit != null) {
            metrics.gauge(LIMIT, "The quota of a prefix, in bytes or keys.", labels, () -> limit);
        }
        if (one.counted()) {
            metrics.gauge(USED, "The live bytes or keys of a prefix with a quota.", labels, used);
        }
    }

    private void remove(Shown one) {
        metrics.remove(ENFORCED, one.labels());
        metrics.remove(REFUSED, one.labels());
        for (String resource : List.of("bytes", "keys")) {
            metrics.remove(LIMIT, one.labels(resource));
            metrics.remove(USED, one.labels(resource));
        }
    }
}
