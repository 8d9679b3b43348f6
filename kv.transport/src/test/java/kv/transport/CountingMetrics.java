package kv.transport;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.DoubleSupplier;
import kv.api.spi.metrics.MetricRegistry;

/// A metric registry whose counters tests can read.
public final class CountingMetrics implements MetricRegistry {

    private final Map<String, DoubleAdder> counts = new ConcurrentHashMap<>();
    private final Map<String, Double> gauges = new ConcurrentHashMap<>();

    /// Creates a registry in which all counters are zero.
    public CountingMetrics() {
        // the map of counters is filled on first use
    }

    public double count(String name, Map<String, String> labels) {
        return adder(name, labels).sum();
    }

    double gaugeValue(String name, Map<String, String> labels) {
        return gauges.get(name + new TreeMap<>(labels));
    }

    /// The names and labels of all series that are registered, or have been counted.
    public Set<String> series() {
        return Set.copyOf(counts.keySet());
    }

    @Override
    public void remove(String name, Map<String, String> labels) {
        counts.remove(name + new TreeMap<>(labels));
    }

    private DoubleAdder adder(String name, Map<String, String> labels) {
        return counts.computeIfAbsent(
                name + new TreeMap<>(labels), key -> new DoubleAdder());
    }

    @Override
    public Counter counter(String name, String help, Map<String, String> labels) {
        return adder(name, labels)::add;
    }

    @Override
    public Gauge gauge(String name, String help, Map<String, String> labels) {
        return value -> gauges.put(name + new TreeMap<>(labels), value);
    }

    @Override
    public void gauge(
            String name, String help, Map<String, String> labels, DoubleSupplier value) {
        adder(name, labels);
    }

    @Override
    public void counter(
            String name, String help, Map<String, String> labels, DoubleSupplier value) {
        adder(name, labels);
    }

    @Override
    public Histogram histogram(
            String name, String help, Map<String, String> labels, double... buckets) {
        return adder(name, labels)::add;
    }
}
