package kv.server.assembly;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.RecentRecords;
import kv.net.Url;
import kv.net.dns.Resolver;
import kv.server.plugin.PluginCatalog;
import kv.server.port.PortAssembler;
import kv.server.port.TlsPorts;
import kv.transport.netty.EventLoops;

/// Opens ports without a member behind them, to learn whether a start would be refused. The ports
/// stay open until the trial is closed, so that two ports with the same address are detected too.
/// Confined to one thread.
///
/// Each method throws [RefusedStart] as the start would.
final class PortTrial implements AutoCloseable {

    private final Assembly opened = new Assembly();
    private final ServerConfig config;
    private final PluginCatalog plugins;
    private final PortBinding binding;

    PortTrial(ServerConfig config, PluginCatalog plugins, EventLoops loops, TlsPorts tls) {
        this.config = config;
        this.plugins = plugins;
        binding = new PortBinding(config, plugins, opened, loops, tls, MetricRegistry.none());
    }

    /// Binds the addresses for peers and clients.
    void bindMemberPorts() {
        binding.peers();
        binding.clients("listen-client-urls", config.listen().client());
        binding.clients("listen-client-http-urls", config.listen().clientHttp());
    }

    /// Binds one of the addresses for metrics. The metrics plugin is not asked, because its metrics
    /// are created only once.
    void bindMetricsPort(URI url) {
        OpenMetrics.require(config, plugins);
        if (!PortAssembler.leavesToMetricsPlugin(url)) {
            binding.metrics(url);
            return;
        }
        try {
            Url parts = Url.of(url);
            opened.add(Part.METRICS, new ServerSocket(
                    parts.port(), 0, Resolver.SYSTEM.addresses(parts.host()).getFirst()));
        } catch (IOException | IllegalArgumentException e) {
            throw StartFailure.listening("listen-metrics-urls", url, e);
        }
    }

    /// Starts the console, if it has an address.
    void startConsole(URI clientUrl) {
        new ConsoleStart(plugins, opened, new AssemblyPlan(), RecentRecords::new, port -> { })
                .start(config, clientUrl, () -> "");
    }

    @Override
    public void close() {
        opened.close();
    }
}
