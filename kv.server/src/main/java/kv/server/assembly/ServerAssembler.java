package kv.server.assembly;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.spi.http.Port;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ConnectionProtocol;
import kv.api.spi.protocol.ProtocolLimits;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.MemberEnvironment;
import kv.member.RunningMember;
import kv.member.ThreadedMember;
import kv.member.call.CallOrigin;
import kv.member.call.CallTrace;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.StoredVotersCheck;
import kv.member.cluster.bootstrap.ClusterStart;
import kv.member.config.ClusterState;
import kv.member.config.Discovery;
import kv.member.config.LimitConfig;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.log.Logging;
import kv.member.loop.Clock;
import kv.member.offline.takeover.EtcdTakeover;
import kv.member.offline.takeover.ReturnToEtcd;
import kv.member.storage.DirectoryEngines;
import kv.member.storage.UnsyncedFiles;
import kv.net.Url;
import kv.server.discovery.ClusterDiscovery;
import kv.server.flags.ConfigSource;
import kv.server.flags.EffectiveConfig;
import kv.server.join.JoinCoordinator;
import kv.server.join.LearnerRestartLimit;
import kv.server.join.LearnerRestartLimit.Phase;
import kv.server.plugin.Plugin;
import kv.server.plugin.PluginCatalog;
import kv.server.plugin.PluginSelection;
import kv.server.plugin.backup.BackupProbe;
import kv.server.plugin.backup.WatchedBackupTarget;
import kv.server.port.BoundPorts;
import kv.server.port.CertificateDemands;
import kv.server.port.ClientCapacity;
import kv.server.port.ClientTlsCall;
import kv.server.port.NettyNetwork;
import kv.server.port.PortAssembler;
import kv.server.port.TlsPorts;
import kv.server.port.WarmUp;
import kv.server.telemetry.MemoryReport;
import kv.server.telemetry.ServerMetrics;
import kv.server.telemetry.SpanExport;
import kv.server.trust.RevocationHistory;
import kv.server.trust.TrustMonitor;
import kv.store.file.DataDirectory;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.HeldFiles;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.memory.SharedHeap;
import kv.store.wal.WalDirectory;
import kv.transport.Listener;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.EventLoops;
import kv.transport.netty.UnixTransport;

/// Carries out the steps that start a member and its ports. [ServerLifecycle] has their order, and
/// calls them one after the other.
///
/// Each step throws [RefusedStart] if the configuration cannot be used. [StartFailure] converts
/// other exceptions.
final class ServerAssembler {

    private static final Log LOG = Log.of(ServerAssembler.class);

    private final PluginCatalog plugins;
    private final Assembly assembly;
    private final AssemblyPlan plan = new AssemblyPlan();
    private final List<ConnectionProtocol> protocols = new ArrayList<>();
    private final PluginHandlers handlers;
    private final HeldFiles heldFiles;
    private final FileAccess files;
    private final boolean embedded;
    private ServerConfig config;
    private OpenMetrics metrics;
    private MemberMemory memory;
    private final ClientTlsCall clientTls = new ClientTlsCall();
    private PortBinding binding;
    private NettyNetwork network;
    private List<Listener> peers;
    private List<Listener> clients;
    /// The listeners of `--listen-client-http-urls`.
    private List<Listener> http;
    private DirectoryMonitor monitor;
    private DirectoryEngines engines;
    private JoinCoordinator join;
    private LearnerRestartLimit restarts;
    private boolean joinsAsLearner;
    private ThreadedMember member;
    private EtcdTakeover takeover;
    private RevocationHistory revocations;
    private TrustMonitor trust;
    /// Whether etcd, or a release without the guard, has last run in the data directory.
    private boolean converts;
    private volatile boolean serves;

    /// @param assembly receives every started part; the caller must close it, even after an
    ///        exception
    ServerAssembler(
            ServerConfig config, PluginCatalog plugins, Assembly assembly, boolean embedded) {
        this.embedded = embedded;
        this.config = config;
        this.plugins = plugins;
        this.assembly = assembly;
        this.handlers = new PluginHandlers(new PluginSelection(plugins, config), assembly, plan);
        this.heldFiles = assembly.add(Part.DATA_DIRECTORY,
                new HeldFiles(config.member().dataDirectory(), config.member().walDirectory()));
        this.files = config.storage().fsync() ? heldFiles : new UnsyncedFiles(heldFiles);
    }

    /// Binds the addresses first, so that a port in use is detected before the disk is changed.
    ///
    /// @return the bound addresses for clients
    List<URI> openListeners() {
        new CertificateDemands(config).checkMember();
        metrics = OpenMetrics.open(config, plugins, assembly);
        memory = new MemberMemory(memoryPlan(config), SharedHeap.PROCESS);
        assembly.add(Part.ENGINE, memory.tenant());
        EventLoops loops = assembly.add(Part.EVENT_LOOPS,
                EventLoops.open(memory.plan().eventLoopCount(config.limits().maxEventLoops())));
        revocations = new RevocationHistory(files, config.member().dataDirectory());
        TlsPorts tls = assembly.add(Part.TLS, new TlsPorts(config, revocations::revoked));
        tls.bind(metrics.registry());
        if (!embedded) { // the warm-up needs the JVM options of bin/kvd
            tls.warmUpCipher();
        }
        binding = new PortBinding(config, plugins, assembly, loops, tls, metrics.registry());
        LOG.info("configuring peer listeners", "listen-peer-urls", config.listen().peer());
        EventLoops peerLoop = assembly.add(Part.EVENT_LOOPS, EventLoops.openOne("kvd-peer"));
        peers = binding.on(peerLoop).peers();
        LOG.info("configuring client listeners", "listen-client-urls", config.listen().client());
        clients = binding.clients("listen-client-urls", config.listen().client());
        http = binding.clients("listen-client-http-urls", config.listen().clientHttp());
        config = BoundPorts.fill(config,
                urls(config.listen().peer(), peers),
                urls(config.listen().client(), clients));
        EffectiveConfig.log(config);
        new MemoryReport(memory, config.storage().options()).log();
        network = new NettyNetwork(peerLoop, metrics.registry(), memory.plan(), NettyNetwork
                .dialer(config, peerLoop, tls, config.timing().electionMs())
                .over(plugins.byScheme()));
        return config.listen().client();
    }

    /// Starts the member's loops, and creates the client protocols while the first election runs,
    /// because loading them takes about as long.
    void startMember(Optional<ConfigSource> source) {
        member.start();
        clientTls.watch(clients);
        clientTls.watch(http);
        member.localCalls().add(clientTls.create(config));
        join.finish(member, registry());
        new PeerUrlCheck(config.cluster(), member.memberId()).watch(member);
        trust = assembly.add(Part.MEMBER, new TrustMonitor(
                revocations, source, binding.tls().trust(), member::recordEvent));
        trust.start(registry());
        trust.calls().forEach(member.localCalls()::add);
        if (protocols.isEmpty()) {
            makeClientProtocols();
        }
        // The warm-up has a private socket, whichever transports are in use.
        new WarmUp(new UnixTransport(), binding.assembler().loops(), Clock.SYSTEM,
                System.getenv()).run(plugins.protocols().stream().map(Plugin::provider).toList(),
                        member.services(CallOrigin.PROCESS), limits());
        member.clearClientTraffic();
    }

    /// The bound URLs, in the order of the configured ones.
    private static List<URI> urls(List<URI> configured, List<Listener> listeners) {
        Iterator<Listener> bound = listeners.iterator();
        return configured.stream().map(url -> !TlsPorts.secure(url)
                && TlsPorts.shared(url, configured) ? url : bound.next().url()).toList();
    }

    /// Makes the checks that need no data.
    StartChecks.Dependencies checkSettings() {
        return new StartChecks(config, assembly, CheckResults.ofStart()).run(Optional.of(plugins));
    }

    /// Opens the data directory, checks it and has the cluster admit the member. Then opens the
    /// member, and compares it with the others.
    ///
    /// @param working called from time to time while this takes minutes
    RunningMember openMember(StartChecks.Dependencies parts, Runnable working) {
        Optional<WatchedBackupTarget> backup = parts.backup().map(WatchedBackupTarget::new);
        backup.ifPresent(BackupProbe::start);
        final CallTrace.Starter traces = traces();
        join = assembly.add(Part.JOIN, new JoinCoordinator(config, files, network, plugins::client,
                memory.plan().bytes(MemoryShare.DATA)));
        final Optional<ClusterBootstrap> named = checkCluster();
        WalDirectory wal = WalDirectory.of(files, config.member().walDirectory());
        final boolean initialized = wal.holdsLog();
        converts = initialized && !guarded();
        if (converts) {
            new CertificateDemands(config).differenceFromEtcd().ifPresent(LOG::warn);
        }
        final List<String> leftovers = DataDirectoryKind.leftovers(config.member().dataDirectory());
        openData(parts.engine().orElseThrow(), wal, working);
        ClusterBootstrap founding = named.orElseGet(() -> admit(wal, working));
        limitRestarts(founding, initialized);
        if (!initialized && !founding.joins() && !leftovers.isEmpty()) {
            warnOfEmptyCluster(leftovers);
        }
        var chance = new SplittableRandom();
        var world = new MemberEnvironment(files, Clock.SYSTEM, chance::nextInt, registry(),
                network, memory).with(parts.authenticators(), traces);
        member = assembly.add(Part.MEMBER, ThreadedMember.open(config, founding, engines, world));
        monitor.whenChanged(member.failure()::complete);
        backup.ifPresent(target -> member.backUpTo(target, target::oldestCall, Clock.SYSTEM));
        checkPeers(founding, initialized);
        equipMember();
        return member;
    }

    private void limitRestarts(ClusterBootstrap founding, boolean initialized) {
        joinsAsLearner = founding.joins() && founding.self().learner();
        restarts = assembly.add(Part.JOIN, new LearnerRestartLimit(
                files, config.member().dataDirectory(), memory.plan().totalBytes(), Clock.SYSTEM));
        if (initialized && config.cluster().state() != ClusterState.FORCED) {
            restarts.onRestart();
        }
    }

    private Phase learnerPhase() {
        if (member.votes()) {
            return Phase.VOTING;
        }
        if (serves) {
            return member.hasInstalledSnapshot() ? Phase.SERVING_AFTER_SNAPSHOT : Phase.SERVING;
        }
        return member.learner() || joinsAsLearner || config.cluster().replica()
                ? Phase.CATCHING_UP : Phase.UNLISTED;
    }

    /// etcdutl refuses a directory that has any file, and a script may start the member anyway.
    private void warnOfEmptyCluster(List<String> leftovers) {
        LOG.warn("founding an empty cluster beside the files of an earlier member",
                "data-dir", config.member().dataDirectory(), "files", leftovers,
                "next-step", "if you meant to restore a snapshot, stop this member, move all files"
                        + " out of the data directory, and restore again");
    }

    /// Called when a step up to [#startMember] has failed, before the parts are closed.
    void onEarlyRefusal() {
        if (restarts != null) {
            restarts.onEarlyRefusal();
        }
    }

    /// Returns the cause of a member's failure. A deleted directory makes the log or the storage
    /// engine fail, perhaps before it is noticed.
    Throwable causeOf(Throwable failure) {
        return restarts.onFailure(monitor.check().map(Throwable.class::cast).orElse(failure));
    }

    private void openData(Plugin<StorageProvider> engine, WalDirectory wal, Runnable working) {
        plan.engine(engine.toString());
        boolean forced = config.cluster().state() == ClusterState.FORCED;
        if (converts || forced) {
            tryLaterPorts(); // before a takeover spends minutes, or members are removed
        }
        DataDirectory directory = assembly.add(Part.DATA_DIRECTORY,
                DataDirectory.open(files, config.member().dataDirectory()));
        monitor = assembly.add(Part.DATA_DIRECTORY,
                new DirectoryMonitor(heldFiles, directory, wal, embedded));
        directory.openToOthers().ifPresent(permissions -> LOG.warn("check file permission",
                "error", "other users have access to the data directory (" + permissions + ")",
                "next-step", "chmod 700 " + directory.root()));
        ReturnToEtcd.refuse(files, directory);
        StorageProvider provider = heldFiles.holdEngines(engine.provider());
        takeover = assembly.add(Part.DATA_DIRECTORY, EtcdTakeover.prepare(
                files, directory, wal, provider, engineOptions(), working));
        engines = assembly.add(Part.ENGINE, open(provider, directory));
        if (converts && directory.engine().isPresent() && !forced) {
            StoredVotersCheck.check(wal, engines.current()); // once, for earlier releases of kvd
        }
    }

    private void checkPeers(ClusterBootstrap founding, boolean initialized) {
        member.requireCompatiblePeers(founding, converts);
        if (initialized && config.corruption().initial()) {
            member.compareWithPeers();
        }
    }

    /// Connects the member to plugins, the audit and the metrics.
    private void equipMember() {
        plugins.facilities().offer(member.services(CallOrigin.CLIENT),
                member.services(CallOrigin.PROCESS), memory.clientMemory());
        new AuditSetup(config, plugins, assembly, files).start(member);
        ServerMetrics.bind(registry(), config, member);
        new MemoryReport(memory, config.storage().options())
                .bind(registry(), engines::current);
        var capacity = new ClientCapacity(memory, binding.assembler().clientConnections(),
                Stream.concat(clients.stream(), http.stream()).toList(), member.overloadRefusals());
        capacity.start(registry(), binding.assembler().loops().group());
        member.localCalls().add(capacity.shortagesCall());
    }

    /// A member without a log asks the others before it serves them. Members that start together
    /// would each wait for the others until their requests time out. It has nothing to tell, so it
    /// closes their connections instead.
    ///
    /// @return empty if the member has yet to join
    private Optional<ClusterBootstrap> checkCluster() {
        boolean empty = !WalDirectory.of(files, config.member().walDirectory()).holdsLog();
        if (empty && join.usesJoin()) {
            return Optional.empty();
        }
        if (empty && config.cluster().initial().size() > 1) {
            peers.forEach(Listener::turnAway);
        }
        return Optional.of(new ClusterStart(files, network).check(config));
    }

    /// Changes the cluster only when this machine has passed its checks. The wait may be long, so
    /// clients and members are turned away, this one's own calls among them.
    private ClusterBootstrap admit(WalDirectory wal, Runnable working) {
        engines.compareWith(wal);
        tryLaterPorts();
        Stream.of(peers, clients, http).flatMap(List::stream).forEach(Listener::turnAway);
        return join.admit(() -> {
            monitor.requireUnchanged();
            working.run();
        });
    }

    private boolean guarded() {
        try {
            return EtcdGuard.isGuard(files, EtcdGuard.path(config.member().dataDirectory()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the data directory", e);
        }
    }

    /// Begins to write to the data directory, and makes it kvd's. The program that wrote it may no
    /// longer start there afterwards, so all later steps that can refuse the start are done or
    /// tried first.
    void claimDirectory() {
        tryLaterPorts();
        monitor.requireUnchanged();
        member.beginWriting(); // reopens the engine, which a protocol may read as soon as it exists
        if (converts) {
            makeClientProtocols();
        }
        takeover.commit();
        join.bindIntent(member);
        restarts.watch(this::learnerPhase);
        StartDefragmentation.run(engines.current(), config.storage().startDefragBytes());
    }

    private void tryLaterPorts() {
        try (var trial = new PortTrial(
                config, plugins, binding.assembler().loops(), binding.tls())) {
            config.listen().metrics().forEach(trial::bindMetricsPort);
            if (converts) { // too slow for every start
                trial.startConsole(clientUrl());
            }
        }
    }

    static Plugin<StorageProvider> engine(ServerConfig config, PluginCatalog plugins) {
        return plugins.engine(config.storage().engine());
    }

    /// If this member is new, finds the initial members with the discovery service or DNS, as the
    /// flags demand.
    ///
    /// @return false if the cluster is complete without this member, and a proxy is to run instead
    boolean findCluster() {
        Discovery discovery = config.cluster().discovery();
        if (discovery instanceof Discovery.Flags || discovery instanceof Discovery.Join) {
            return true;
        }
        if (WalDirectory.of(files, config.member().walDirectory()).holdsLog()) {
            LOG.warn("discovery token is ignored since cluster already initialized; valid logs are "
                    + "found", "wal-dir", config.member().walDirectory());
            return true;
        }
        engine(config, plugins); // a member with an unknown engine must not register
        try {
            config = new ClusterDiscovery(plugins::client,
                    Clock.SYSTEM::delay).find(config);
            return true;
        } catch (ClusterDiscovery.FullCluster full) {
            if (config.process().proxy().fallback()) {
                return false;
            }
            throw full.refusal();
        }
    }

    static MemoryPlan memoryPlan(ServerConfig config) {
        return MemoryPlan.ofProcess().limitedTo(config.limits().memoryBytes())
                .withWatcherPercent(config.limits().watcherMemoryPercent());
    }

    private StorageOptions engineOptions() {
        return memory.plan().engineOptions(config.storage().options());
    }

    private DirectoryEngines open(StorageProvider provider, DataDirectory directory) {
        try {
            return DirectoryEngines.check(files, directory, provider, engineOptions(),
                    WalDirectory.of(files, config.member().walDirectory()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open the storage engine", e);
        }
    }

    private MetricRegistry registry() {
        return metrics.registry();
    }

    private HttpPaths paths() {
        return new HttpPaths(config, handlers, metrics, member, () -> serves, join);
    }

    void servePeers() {
        List<ConnectionProtocol> served = binding.assembler()
                .httpOnly(Port.PEER, paths().peers(network.handlers()));
        for (Listener listener : peers) {
            listener.serve(served);
            plan.listens("peer", listener.url(), served.getFirst().name());
            LOG.info("serving peer traffic", "address", address(listener.url()));
        }
    }

    void serveMetrics() {
        List<URI> taken = new ArrayList<>();
        for (URI url : config.listen().metrics()) {
            URI bound = PortAssembler.leavesToMetricsPlugin(url)
                    ? metrics.listen(url, paths().besideMetrics(), paths().access().forOtherPort())
                    : serveMetrics(url);
            taken.add(bound);
            plan.listens("metrics", bound, "http");
            LOG.info("serving metrics", "address", bound);
        }
        LOG.info("now serving peer/client/metrics",
                "local-member-id", Long.toHexString(member.memberId()),
                "initial-advertise-peer-urls", config.cluster().advertisePeer(),
                "listen-peer-urls", config.listen().peer(),
                "advertise-client-urls", config.cluster().advertiseClient(),
                "listen-client-urls", config.listen().client(),
                "listen-metrics-urls", taken);
    }

    private URI serveMetrics(URI url) {
        Listener listener = binding.metrics(url);
        clientTls.watch(List.of(listener));
        listener.serve(binding.assembler().httpOnly(Port.METRICS, paths().metricsOnly()));
        return listener.url();
    }

    private ProtocolLimits limits() {
        LimitConfig.KeepAlive keepAlive = config.limits().keepAlive();
        return new ProtocolLimits(
                config.limits().maxRequestBytes(), config.limits().maxConcurrentStreams(),
                keepAlive.minMs(), keepAlive.intervalMs(), keepAlive.timeoutMs(),
                config.timing().requestTimeoutMs());
    }

    private CallTrace.Starter traces() {
        return config.process().tracing().<CallTrace.Starter>map(tracing ->
                assembly.add(Part.METRICS, SpanExport.start(tracing, plugins.client()))
                        .bind(registry()).tracer(new SecureRandom()::nextLong))
                .orElse(CallTrace.Starter.NONE);
    }

    private void makeClientProtocols() {
        protocols.addAll(binding.assembler()
                .clientProtocols(limits(), () -> paths().clients(memory.clientMemory())));
    }

    /// Opens the client port and the console, and logs the start-up plan.
    ///
    /// @return the console's first address; empty if there is no console
    Optional<URI> serveClients() {
        join.checkCaughtUp(member);
        serves = true; // first, so that /readyz never fails for this at the client port
        restarts.update();
        assembly.add(Part.WATCHERS, () -> member.reportWatchProgress().join());
        boolean apart = !http.isEmpty();
        serve(clients, config.listen().client(), protocols.stream()
                .filter(protocol -> !apart || !(protocol instanceof HttpProtocol)).toList());
        serve(http, config.listen().clientHttp(),
                protocols.stream().filter(HttpProtocol.class::isInstance).toList());
        List<URI> consoles =
                new ConsoleStart(plugins, assembly, plan, Logging::keep, trust::addConsole)
                        .start(config, clientUrl(), metrics::text);
        plan.log(new PluginSelection(plugins, config).leftOutReasons());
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
    URI clientUrl() {
        return clients.stream().map(Listener::url)
                .filter(url -> Url.of(url).isTcp())
                .findFirst().orElseGet(() -> clients.getFirst().url());
    }
}
