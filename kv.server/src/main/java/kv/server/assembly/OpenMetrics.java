package kv.server.assembly;

import java.io.UncheckedIOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.metrics.Metrics;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Logging;
import kv.net.Url;
import kv.net.dns.Resolver;
import kv.server.plugin.PluginCatalog;
import kv.server.telemetry.BasicMetrics;
import kv.transport.http.AccessControl;

/// The metrics of this server.
///
/// @param plugin provides the metrics as text; empty if there is no metrics plugin
/// @param registry creates the metrics
record OpenMetrics(Optional<Metrics> plugin, MetricRegistry registry) {

    /// Opens the metrics and their listeners.
    ///
    /// @throws RefusedStart if metrics have an address of their own and there is no metrics plugin
    static OpenMetrics open(ServerConfig config, PluginCatalog plugins, Assembly assembly) {
        require(config, plugins);
        Optional<Metrics> metrics = plugins.metrics().stream().findFirst()
                .map(plugin -> assembly.add(Part.METRICS, plugin.provider().create()));
        MetricRegistry all = metrics.map(Metrics::registry).orElse(MetricRegistry.none());
        MetricRegistry registry = config.process().extensive() ? all : new BasicMetrics(all);
        Logging.bind(registry);
        plugins.facilities().offer(registry);
        return new OpenMetrics(metrics, registry);
    }

    /// @throws RefusedStart if metrics have an address of their own and there is no metrics plugin
    static void require(ServerConfig config, PluginCatalog plugins) {
        if (plugins.metrics().isEmpty() && !config.listen().metrics().isEmpty()) {
            throw RefusedStart.because("no plugin serves metrics",
                    "--listen-metrics-urls is set and no metrics plugin is present");
        }
    }

    /// Serves the metrics on an address without TLS.
    ///
    /// @param also further paths
    /// @return the bound address
    /// @throws RefusedStart if the address cannot be used
    URI listen(URI url, List<HttpHandler> also, AccessControl access) {
        try {
            boolean loopback =
                    Resolver.SYSTEM.addresses(Url.of(url).host()).getFirst().isLoopbackAddress();
            return plugin.orElseThrow()
                    .listen(url, also, handler -> access.guard(handler, loopback));
        } catch (UnknownHostException e) {
            throw StartFailure.listening("listen-metrics-urls", url, e);
        } catch (UncheckedIOException e) {
            throw StartFailure.listening("listen-metrics-urls", url, e.getCause());
        }
    }

    Optional<HttpHandler> handler() {
        return plugin.map(Metrics::handler);
    }

    /// All metrics as text; empty without a metrics plugin.
    String text() {
        return handler().map(handler -> LocalRead.text(handler, "/metrics")).orElse("");
    }
}
