package kv.server.assembly;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import kv.api.service.Services;
import kv.api.spi.protocol.ConnectionProtocol;
import kv.api.spi.protocol.ProtocolLimits;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.KvServer;
import kv.member.MemberEnvironment;
import kv.member.RunningMember;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.bootstrap.ClusterStart;
import kv.member.config.Discovery;
import kv.member.config.LimitConfig;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.storage.DirectoryEngines;
import kv.member.storage.Engines;
import kv.member.storage.UnsyncedFiles;
import kv.member.storage.takeover.EtcdTakeover;
import kv.member.storage.takeover.ReturnToEtcd;
import kv.server.discovery.ClusterDiscovery;
import kv.server.plugin.PluginCatalog;
import kv.server.plugin.PluginCatalog.Plugin;
import kv.server.port.BoundPorts;
import kv.server.port.NettyNetwork;
import kv.server.port.TlsPorts;
import kv.server.port.WarmUp;
import kv.server.telemetry.ServerMetrics;
import kv.server.telemetry.SpanExport;
import kv.server.telemetry.TimedServices;
import kv.server.telemetry.TracedServices;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.wal.WalDirectory;
import kv.transport.ConnectionLimits;
import kv.transport.Listener;
import kv.transport.ListenerConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.EventLoops;

/// Starts the parts of one server, in the same order as etcd:
///
/// 1. Bind all addresses, so that a port in use is detected before anything changes on disk.
/// 2. Open the member and serve the peer port and the metrics port.
/// 3. Serve the client port when the member is ready.
///
/// Confined to the main thread.
public final class ServerAssembler {

    private static final Log LOG = Log.of(ServerAssembler.class);
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final PluginCatalog plugins;
    private final Assembly assembly;
    private final AssemblyPlan plan = new AssemblyPlan();
    private final List<ConnectionProtocol> protocols = new ArrayList<>();
    private final FileAccess files;
    private ServerConfig config;
    private OpenMetrics metrics = OpenMetrics.NONE;
    private List<Listener> peerListeners = List.of();
    private List<Listener> clientListeners = List.of();
    private List<Listener> httpListeners = List.of();
    private NettyNetwork network;
    private RunningMember member;

    /// @param assembly receives every started part; the caller must close it, even after an
    ///        exception
    public ServerAssembler(ServerConfig config, PluginCatalog plugins, Assembly assembly) {
        this.config = config;
        this.plugins = plugins;
        this.assembly = assembly;
        this.files = config.storage().fsync()
                ? DiskFiles.INSTANCE : new UnsyncedFiles(DiskFiles.INSTANCE);
    }

    /// Starts everything except the client port. Call [#serveClients()] when the member is ready.
    ///
    /// @param working called from time to time while a start takes minutes
    /// @throws RefusedStart if the configuration cannot be used; other exceptions are converted by
    ///         [StartFailure]
    public RunningMember startMember(Runnable working) {
        metrics = OpenMetrics.open(config, plugins, assembly);
        EventLoops loops = assembly.add(Part.EVENT_LOOPS,
                EventLoops.open(Runtime.getRuntime().availableProcessors()));
        TlsPorts tls = new TlsPorts(config);
        tls.bind(metrics.registry());
        var ports = new PortBinding(config, plugins, assembly, loops, tls, metrics.registry());
        LOG.info("configuring peer listeners", "listen-peer-urls", config.listen().peer());
        peerListeners = ports.peers();
        LOG.info("configuring client listeners", "listen-client-urls", config.listen().client());
        clientListeners = ports.clients("listen-client-urls", config.listen().client());
        httpListeners = ports.clients("listen-client-http-urls", config.listen().clientHttp());
        config = BoundPorts.fill(config,
                urls(config.listen().peer(), peerListeners),
                urls(config.listen().client(), clientListeners));
        EffectiveConfig.log(config);
        network = new NettyNetwork(
                loops, metrics.registry(), config.timing().electionMs(), tls::toPeers);
        openMember(working);
        ServerMetrics.bind(metrics.registry(), config, member);
        servePeers();
        List<URI> metricsUrls = serveMetrics(loops, tls);
        LOG.info("now serving peer/client/metrics",
                "local-member-id", Long.toHexString(member.memberId()),
                "initial-advertise-peer-urls", config.cluster().advertisePeer(),
                "listen-peer-urls", config.listen().peer(),
                "advertise-client-urls", config.cluster().advertiseClient(),
                "listen-client-urls", config.listen().client(),
                "listen-metrics-urls", metricsUrls);
        member.start();
        // Runs in parallel with the first election, because loading the protocols takes about as
        // long.
        makeClientProtocols(loops);
        return member;
    }

    /// The bound URLs, in the order of the configured ones.
    private static List<URI> urls(List<URI> configured, List<Listener> listeners) {
        Iterator<Listener> bound = listeners.iterator();
        return configured.stream().map(url -> !TlsPorts.secure(url)
                && TlsPorts.shared(url, configured) ? url : bound.next().url()).toList();
    }

    private void openMember(Runnable working) {
        Plugin<StorageProvider> engine = PluginCatalog.named(
                config.storage().engine(), "storage engine", plugins::storage);
        plan.engine(engine.toString());
        plugins.storage().stream().filter(other -> !other.name().equals(engine.name()))
                .forEach(other -> plan.leavesOut(
                        other.toString(), "--storage-engine=" + engine.name()));
        discover();
        ClusterBootstrap founding = new ClusterStart(files, network).check(config);
        DataDirectory directory = assembly.add(Part.DATA_DIRECTORY,
                DataDirectory.open(files, config.member().dataDirectory()));
        WalDirectory wal = WalDirectory.of(files, config.member().walDirectory());
        ReturnToEtcd.refuse(files, directory);
        EtcdTakeover.run(files, directory, wal, engine.provider(), working);
        directory.claimEngine(engine.name());
        boolean initialized = wal.holdsLog();
        Engines engines = assembly.add(Part.ENGINE, open(engine.provider(), directory));
        StartDefragmentation.run(engines.current(), config.storage().startDefragBytes());
        var chance = new SplittableRandom();
        KvServer server = assembly.add(Part.MEMBER, KvServer.open(config, founding, engines,
                new MemberEnvironment(files, Clock.SYSTEM, chance::nextInt, metrics.registry(),
                        network)));
        if (initialized && config.corruption().initial()) {
            server.compareWithPeers();
        }
        member = server;
    }

    /// If this member is new, finds the initial members with the discovery service or DNS, as the
    /// flags demand.
    private void discover() {
        if (config.cluster().discovery() instanceof Discovery.Flags) {
            return;
        }
        if (WalDirectory.of(files, config.member().walDirectory()).holdsLog()) {
            LOG.warn("discovery token is ignored since cluster already initialized; valid logs are "
                    + "found", "wal-dir", config.member().walDirectory());
            return;
        }
        config = new ClusterDiscovery(() -> plugins.clients().getFirst().provider(),
                Clock.SYSTEM::delay).find(config);
    }

    private DirectoryEngines open(StorageProvider provider, DataDirectory directory) {
        StorageOptions standard = StorageOptions.small();
        var options = new StorageOptions(
                standard.cacheBytes(), standard.writeBufferBytes(), config.storage().options());
        try {
            return DirectoryEngines.open(files, directory, provider, options,
                    WalDirectory.of(files, config.member().walDirectory()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open the storage engine", e);
        }
    }

    private HttpPaths paths() {
        return new HttpPaths(config, plugins, plan, metrics, member);
    }

    private void servePeers() {
        HttpProtocol http = assembly.add(Part.PEER_PROTOCOLS, paths().peers(network.handlers()));
        for (Listener listener : peerListeners) {
            listener.serve(List.of(http));
            plan.listens("peer", listener.url(), http.name());
            LOG.info("serving peer traffic", "address", address(listener.url()));
        }
    }

    private List<URI> serveMetrics(EventLoops loops, TlsPorts tls) {
        List<URI> taken = new ArrayList<>();
        for (URI url : config.listen().metrics()) {
            try {
                URI bound = TlsPorts.secure(url) ? serveMetricsSecurely(url, loops, tls)
                        : metrics.plugin().orElseThrow().listen(url, paths().health());
                taken.add(bound);
                plan.listens("metrics", bound, "http");
                LOG.info("serving metrics", "address", bound);
            } catch (UncheckedIOException e) {
                throw StartFailure.listening("listen-metrics-urls", url, e.getCause());
            }
        }
        return taken;
    }

    private URI serveMetricsSecurely(URI url, EventLoops loops, TlsPorts tls) {
        try {
            Listener listener = Listener.bind(new ListenerConfig("metrics", url,
                    plugins.transport(url),
                    ConnectionLimits.standard(), tls.client(url, true)), loops, metrics.registry());
            assembly.add(Part.CLIENT_LISTENERS, () -> listener.close(GRACE));
            listener.serve(List.of(
                    assembly.add(Part.CLIENT_PROTOCOLS, paths().metricsOnly())));
            return listener.url();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void makeClientProtocols(EventLoops loops) {
        LimitConfig.KeepAlive keepAlive = config.limits().keepAlive();
        var limits = new ProtocolLimits(
                config.limits().maxRequestBytes(), config.limits().maxConcurrentStreams(),
                keepAlive.minMs(), keepAlive.intervalMs(), keepAlive.timeoutMs());
        Services timed = TimedServices.over(member.services(), metrics.registry(),
                Clock.SYSTEM, config.process().slowRequestNs());
        Services services = config.process().tracing().map(tracing -> TracedServices.over(timed,
                assembly.add(Part.METRICS, SpanExport.start(
                        tracing, plugins.clients().getFirst().provider()))
                        .tracer(new SecureRandom()::nextLong)))
                .orElse(timed);
        plugins.protocols().forEach(plugin -> protocols.add(assembly.add(Part.CLIENT_PROTOCOLS,
                plugin.provider().create(services, limits, metrics.registry()))));
        protocols.add(assembly.add(Part.CLIENT_PROTOCOLS, paths().clients(assembly, services)));
        new WarmUp(plugins.transport(URI.create("unix:///")), loops, Clock.SYSTEM).run(
                plugins.protocols().stream().map(Plugin::provider).toList(),
                member.services(), limits);
    }

    /// Opens the client port and the console, and logs the start-up plan.
    ///
    /// @return the console's first address; empty if there is no console
    public Optional<URI> serveClients() {
        boolean apart = !httpListeners.isEmpty();
        serve(clientListeners, config.listen().client(), protocols.stream()
                .filter(protocol -> !apart || !(protocol instanceof HttpProtocol)).toList());
        serve(httpListeners, config.listen().clientHttp(),
                protocols.stream().filter(HttpProtocol.class::isInstance).toList());
        List<URI> consoles = new ConsoleStart(plugins, assembly, plan)
                .start(config, clientUrl(), metrics::text);
        plan.log();
        return consoles.stream().findFirst();
    }

    private void serve(
            List<Listener> listeners, List<URI> urls, List<ConnectionProtocol> served) {
        String names = served.stream().map(ConnectionProtocol::name)
                .collect(Collectors.joining("+"));
        for (Listener listener : listeners) {
            listener.serve(served);
            plan.listens("client", listener.url(), names);
        }
        // Warns for each URL, not for each listener: an http URL that shares its port with an https
        // URL is insecure too.
        for (URI url : urls) {
            LOG.info(TlsPorts.secure(url) ? "serving client traffic securely"
                    : "serving client traffic insecurely; this is strongly discouraged!",
                    "traffic", names, "address", address(url));
        }
    }

    /// Formats a URL's host and port, or the file of a unix socket.
    private static String address(URI url) {
        return url.toString().substring(url.toString().indexOf("://") + 3);
    }

    /// The URL at which clients on this machine reach the member.
    public URI clientUrl() {
        return clientListeners.stream().map(Listener::url)
                .filter(url -> url.getScheme().startsWith("http"))
                .findFirst().orElseGet(() -> clientListeners.getFirst().url());
    }
}
