package kv.plugin.metrics.prometheus;

import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.SortedMap;

/// Writes all metrics in Prometheus' text format (version 0.0.4) exactly as the Go client does:
/// sorted families and series, numbers in Go's format, and no `_created` series. The Java library's
/// own writer differs in all of these. The number format matters, because a bucket's `le` label
/// identifies the series.
final class Exposition {

    private final PrometheusRegistry registry;
    private final List<Collector> collectors;
    private volatile int lastSizeBytes;

    /// @param collectors make their samples at each scrape; they have no buckets or quantiles
    Exposition(PrometheusRegistry registry, List<Collector> collectors) {
        this.registry = registry;
        this.collectors = collectors;
    }

    /// Formats the present values of all metrics, in UTF-8.
    byte[] text() {
        SortedMap<String, Family> families = registry.families();
        for (Collector collector : collectors) {
            collector.collect().forEach(collected -> add(collected, families));
        }
        var out = new ByteArrayOutputStream(lastSizeBytes + lastSizeBytes / 8);
        families.values().forEach(family -> family.writeTo(out));
        lastSizeBytes = out.size();
        return out.toByteArray();
    }

    private static void add(MetricFamilySamples collected, SortedMap<String, Family> families) {
        if (collected.samples.isEmpty()) {
            return;
        }
        String name = switch (collected.type) {
            case COUNTER -> collected.name.concat("_total");
            case INFO -> collected.name.concat("_info");
            default -> collected.name;
        };
        var family = new Family(
                name, collected.help, collected.type, collected.samples.getFirst().labelNames);
        for (Sample sample : collected.samples) {
            family.put(
                    sample.labelValues, sample.name.substring(name.length()), () -> sample.value);
        }
        families.put(name, family);
    }
}
