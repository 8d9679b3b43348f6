package kv.server.assembly;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.Port;
import kv.api.spi.protocol.ConnectionProtocol;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.net.Url;
import kv.server.discovery.ClusterDiscovery;
import kv.server.http.proxy.HttpProxy;
import kv.server.plugin.PluginCatalog;
import kv.server.port.CertificateDemands;
import kv.server.port.NettyNetwork;
import kv.server.port.TlsPorts;
import kv.store.file.DiskFiles;
import kv.store.memory.MemberMemory;
import kv.transport.Listener;
import kv.transport.forward.HttpForwarder;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.EventLoops;
import kv.transport.peer.client.Dialer;
import kv.transport.tls.TlsContext;

/// Starts the HTTP proxy on the client port, in place of a member.
///
/// @param assembly receives every started part; the caller must close it, even after an exception
record ProxyAssembler(ServerConfig config, PluginCatalog plugins, Assembly assembly) {

    private static final Log LOG = Log.of(ProxyAssembler.class);
    private static final long MEMBERS_TIMEOUT_MS = 10_000;

    /// @return the bound addresses
    /// @throws RefusedStart if the configuration cannot be used
    List<URI> start() {
        LOG.info("v2 API proxy starting");
        new CertificateDemands(config).checkClientPort();
        OpenMetrics metrics = OpenMetrics.open(config, plugins, assembly);
        EventLoops loops = assembly.add(Part.EVENT_LOOPS,
                EventLoops.open(ServerAssembler.memoryPlan(config)
                        .eventLoopCount(config.limits().maxEventLoops())));
        TlsPorts tls = assembly.add(Part.TLS, new TlsPorts(config));
        var binding = new PortBinding(config, plugins, assembly, loops, tls, metrics.registry());
        List<Listener> listeners = binding.clients("listen-client-urls", config.listen().client());
        var network = new NettyNetwork(loops, metrics.registry(),
                ServerAssembler.memoryPlan(config),
                NettyNetwork.dialer(config, loops, tls, config.process().proxy().connectMs())
                        .over(plugins.byScheme()));
        var discovery = new ClusterDiscovery(
                plugins::client, Clock.SYSTEM::delay);
        TlsContext toMembers = tls.toClientPorts();
        var forwarder = new HttpForwarder(new Dialer(loops,
                Math.clamp(config.process().proxy().connectMs(), 0, Integer.MAX_VALUE),
                () -> toMembers).over(plugins.byScheme()).throughSystemProxies());
        HttpProxy proxy = assembly.add(Part.MEMBER, HttpProxy.open(
                config, directory(), () -> discovery.peerUrls(config),
                new RemoteCluster(network, MEMBERS_TIMEOUT_MS), forwarder, metrics.registry()));
        List<HttpHandler> handlers = new ArrayList<>(proxy.handlers());
        metrics.handler().ifPresent(handlers::add);
        var access = new AccessControl(true, config.listen().corsOrigins(),
                config.listen().hostWhitelist(), () -> HttpPaths.ownUrls(config), () -> false);
        List<ConnectionProtocol> http = binding.assembler().httpOnly(Port.CLIENT,
                new HttpProtocol(HttpConfig.standard(access), handlers, metrics.registry(),
                        MemberMemory.ofProcess().clientMemory()));
        for (Listener listener : listeners) {
            listener.serve(http);
            LOG.info("proxy started listening on client requests", "host", listener.url(),
                    "address", Url.of(listener.url()).authority());
        }
        return listeners.stream().map(Listener::url).toList();
    }

    private Path directory() {
        Path directory = config.member().dataDirectory().resolve("proxy");
        try {
            DiskFiles.INSTANCE.createDurably(directory);
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + directory, e);
        }
    }
}
