package kv.plugin.metrics.prometheus;

import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.hotspot.BufferPoolsExports;
import io.prometheus.client.hotspot.ClassLoadingExports;
import io.prometheus.client.hotspot.GarbageCollectorExports;
import io.prometheus.client.hotspot.MemoryPoolsExports;
import io.prometheus.client.hotspot.StandardExports;
import io.prometheus.client.hotspot.ThreadExports;
import io.prometheus.client.hotspot.VersionInfoExports;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.metrics.Metrics;

/// The metrics of one member, with a separate registry. Thread-safe.
final class PrometheusMetrics implements Metrics {

    private final PrometheusRegistry registry;
    private final MetricsHandler handler;
    private final List<MetricsListener> listeners = new ArrayList<>();

    PrometheusMetrics() {
        var library = new CollectorRegistry(true);
        List<Collector> process = List.of(new StandardExports(), new ProcessExports(),
                new MemoryPoolsExports(), new BufferPoolsExports(), new GarbageCollectorExports(),
                new ThreadExports(), new ClassLoadingExports(), new VersionInfoExports());
        process.forEach(library::register);
        registry = new PrometheusRegistry(library);
        handler = new MetricsHandler(new Exposition(registry, process), registry);
    }

    @Override
    public MetricRegistry registry() {
        return registry;
    }

    @Override
    public HttpHandler handler() {
        return handler;
    }

    @Override
    public URI listen(URI url, List<HttpHandler> also) {
        return listen(url, also, UnaryOperator.identity());
    }

    @Override
    public synchronized URI listen(
            URI url, List<HttpHandler> also, UnaryOperator<HttpHandler> guard) {
        List<HttpHandler> all = new ArrayList<>(also);
        all.add(handler);
        all.replaceAll(guard);
        MetricsListener listener = MetricsListener.open(url, all);
        listeners.add(listener);
        return listener.url();
    }

    @Override
    public synchronized void close() {
        listeners.forEach(MetricsListener::close);
        listeners.clear();
    }
}
