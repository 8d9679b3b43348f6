package kv.plugin.metrics.prometheus;

import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.SimpleCollector;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import kv.api.spi.metrics.MetricRegistry;

/// Registers metrics in the library's registry. The returned objects update the library's series
/// directly: one addition to a striped adder, without a lookup. Registration is guarded by this
/// object's lock.
///
/// A scrape reads the same series through a [Family], because the library would make lists of
/// labels for each line. A family keeps its name as it was given: the library appends `_total` to
/// every counter's name, but some of etcd's counters lack it (`etcd_server_health_success`).
final class PrometheusRegistry implements MetricRegistry {

    private final CollectorRegistry collectors;
    private final Map<String, Collector> registered = new HashMap<>();
    private final SortedMap<String, Family> families = new TreeMap<>();
    /// The bounds of each histogram. Those of its first series hold for all.
    private final Map<String, double[]> bounds = new HashMap<>();

    /// Reserves the name of a metric whose values are computed at each scrape.
    private static final class SuppliedSeries extends Collector {

        private final MetricFamilySamples description;

        SuppliedSeries(String name, String help, Type type) {
            description = new MetricFamilySamples(name, type, help, List.of());
        }

        @Override
        public List<MetricFamilySamples> collect() {
            return List.of(description);
        }
    }

    PrometheusRegistry(CollectorRegistry collectors) {
        this.collectors = collectors;
    }

    @Override
    public synchronized Counter counter(String name, String help, Map<String, String> labels) {
        var series = child(labels, register(name, help, labels, Collector.Type.COUNTER,
                io.prometheus.client.Counter.class,
                () -> named(io.prometheus.client.Counter.build(), name, help, labels)
                        .withoutExemplars().create()));
        families.get(name).put(List.copyOf(labels.values()), series::get);
        return series::inc;
    }

    @Override
    public synchronized Gauge gauge(String name, String help, Map<String, String> labels) {
        var series = child(labels, register(name, help, labels, Collector.Type.GAUGE,
                io.prometheus.client.Gauge.class,
                () -> named(io.prometheus.client.Gauge.build(), name, help, labels).create()));
        families.get(name).put(List.copyOf(labels.values()), series::get);
        return series::set;
    }

    @Override
    public synchronized Histogram histogram(
            String name, String help, Map<String, String> labels, double... buckets) {
        var series = child(labels, register(name, help, labels, Collector.Type.HISTOGRAM,
                io.prometheus.client.Histogram.class,
                () -> named(io.prometheus.client.Histogram.build(), name, help, labels)
                        .buckets(buckets).withoutExemplars().create()));
        families.get(name).put(List.copyOf(labels.values()),
                bounds.computeIfAbsent(name, first -> withoutInfinity(buckets)), series);
        return series::observe;
    }

    private static double[] withoutInfinity(double[] buckets) {
        boolean infinite = buckets[buckets.length - 1] == Double.POSITIVE_INFINITY;
        return Arrays.copyOf(buckets, buckets.length - (infinite ? 1 : 0));
    }

    @Override
    public void gauge(
            String name, String help, Map<String, String> labels, DoubleSupplier value) {
        supply(name, help, labels, Collector.Type.GAUGE, value);
    }

    @Override
    public void counter(
            String name, String help, Map<String, String> labels, DoubleSupplier value) {
        supply(name, help, labels, Collector.Type.COUNTER, value);
    }

    private synchronized void supply(String name, String help, Map<String, String> labels,
            Collector.Type type, DoubleSupplier value) {
        register(name, help, labels, type, SuppliedSeries.class,
                () -> new SuppliedSeries(name, help, type));
        families.get(name).put(List.copyOf(labels.values()), value);
    }

    @Override
    public synchronized void remove(String name, Map<String, String> labels) {
        Family family = families.get(name);
        if (family == null || !labels.keySet().containsAll(family.labelNames())) {
            return;
        }
        List<String> values = family.labelNames().stream().map(labels::get).toList();
        family.remove(values);
        if (registered.get(name) instanceof SimpleCollector<?> series) {
            series.remove(values.toArray(String[]::new));
        }
    }

    /// A copy of the families, by name.
    synchronized SortedMap<String, Family> families() {
        return new TreeMap<>(families);
    }

    private static <B extends SimpleCollector.Builder<B, ?>> B named(
            B builder, String name, String help, Map<String, String> labels) {
        return builder.name(name).help(help).labelNames(labels.keySet().toArray(String[]::new));
    }

    private static <C> C child(Map<String, String> labels, SimpleCollector<C> collector) {
        return collector.labels(labels.values().toArray(String[]::new));
    }

    /// Returns the library's collector for a name. The first call makes it, and the family.
    private <T extends Collector> T register(String name, String help, Map<String, String> labels,
            Collector.Type type, Class<T> kind, Supplier<T> maker) {
        List<String> labelNames = List.copyOf(labels.keySet());
        Collector collector = registered.get(name);
        if (collector == null) {
            collector = maker.get();
            collectors.register(collector);
            registered.put(name, collector);
            families.put(name, new Family(name, help, type, labelNames));
        }
        List<String> knownNames = families.get(name).labelNames();
        if (!kind.isInstance(collector) || !knownNames.equals(labelNames)) {
            throw new IllegalArgumentException("metric " + name + " is registered as "
                    + collector.getClass().getSimpleName() + knownNames + ", requested as "
                    + kind.getSimpleName() + labelNames);
        }
        return kind.cast(collector);
    }
}
