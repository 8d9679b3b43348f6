package kv.server.telemetry;

import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import kv.api.spi.metrics.MetricRegistry;

/// A registry without the metrics that only `--metrics=extensive` includes. Thread-safe.
///
/// @param all the registry for the remaining metrics
public record BasicMetrics(MetricRegistry all) implements MetricRegistry {

    private static final Set<String> EXTENSIVE = Set.of("grpc_server_handling_seconds");

    @Override
    public Counter counter(String name, String help, Map<String, String> labels) {
        return all.counter(name, help, labels);
    }

    @Override
    public Gauge gauge(String name, String help, Map<String, String> labels) {
        return all.gauge(name, help, labels);
    }

    @Override
    public void gauge(
            String name, String help, Map<String, String> labels, DoubleSupplier value) {
        all.gauge(name, help, labels, value);
    }

    @Override
    public void counter(
            String name, String help, Map<String, String> labels, DoubleSupplier value) {
        all.counter(name, help, labels, value);
    }

    @Override
    public void remove(String name, Map<String, String> labels) {
        all.remove(name, labels);
    }

    @Override
    public Histogram histogram(
            String name, String help, Map<String, String> labels, double... buckets) {
        return (EXTENSIVE.contains(name) ? MetricRegistry.none() : all)
                .histogram(name, help, labels, buckets);
    }
}
