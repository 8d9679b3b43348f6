package kv.transport.peer.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import kv.api.spi.metrics.MetricRegistry;

/// Registers the series of one peer, so that they can be removed together. Any thread.
final class PeerRegistry implements MetricRegistry {

    private final List<Series> registered = new ArrayList<>();
    private MetricRegistry target;

    private record Series(String name, Map<String, String> labels) {
    }

    PeerRegistry(MetricRegistry target) {
        this.target = target;
    }

    /// Removes all series, and discards those that are registered later.
    synchronized void removeAll() {
        registered.forEach(series -> target.remove(series.name(), series.labels()));
        target = MetricRegistry.none();
    }

    @Override
    public synchronized Counter counter(String name, String help, Map<String, String> labels) {
        registered.add(new Series(name, labels));
        return target.counter(name, help, labels);
    }

    @Override
    public synchronized void counter(
            String name, String help, Map<String, String> labels, DoubleSupplier value) {
        registered.add(new Series(name, labels));
        target.counter(name, help, labels, value);
    }

    @Override
    public synchronized Gauge gauge(String name, String help, Map<String, String> labels) {
        registered.add(new Series(name, labels));
        return target.gauge(name, help, labels);
    }

    @Override
    public synchronized void gauge(
            String name, String help, Map<String, String> labels, DoubleSupplier value) {
        registered.add(new Series(name, labels));
        target.gauge(name, help, labels, value);
    }

    @Override
    public synchronized Histogram histogram(
            String name, String help, Map<String, String> labels, double... buckets) {
        registered.add(new Series(name, labels));
        return target.histogram(name, help, labels, buckets);
    }
}
