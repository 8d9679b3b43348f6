package kv.server.assembly;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import kv.api.method.Dispatcher;
import kv.api.service.Services;
import kv.api.spi.transport.TransportProvider;
import kv.api.text.SecretRedactor;
import kv.member.RunningMember;
import kv.member.call.CallOrigin;
import kv.member.config.ProcessConfig;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.net.WaitingThreads;
import kv.server.flags.Flags;
import kv.server.flags.NothingToRun;
import kv.server.plugin.PluginCatalog;
import kv.server.plugin.PluginSelection;
import kv.server.port.AdvertisedHost;
import kv.server.port.DefaultHost;
import kv.server.telemetry.StartProgressReporter;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;

/// The lifecycle of one server, from the first step of its start to its stop. The caller's thread
/// waits for the steps that need no other member; a separate thread opens the client port later.
/// Any thread may close the server at any time.
public final class ServerLifecycle implements AutoCloseable {

    private static final Log LOG = Log.of(ServerLifecycle.class);
    /// Creates threads for steps that may block, and so must not run on the loop that triggers
    /// them.
    private static final ThreadFactory THREADS =
            Thread.ofPlatform().name("kvd-server").daemon(false).factory();

    private final Host host;
    private final List<TransportProvider> transports;
    private final Assembly assembly = new Assembly();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    /// Completes before `stopped`, whose callbacks may wait for the end of a call.
    private final CompletableFuture<Void> partsStopped = new CompletableFuture<>();
    /// The first reason for stopping; empty if the server was closed.
    private final AtomicReference<Optional<Throwable>> stopReason = new AtomicReference<>();
    private volatile List<URI> clientUrls = List.of();
    private volatile Optional<RunningMember> runningMember = Optional.empty();
    private volatile PluginCatalog catalog;
    private Optional<Services> services = Optional.empty();

    private ServerLifecycle(Host host, List<TransportProvider> transports) {
        this.transports = transports;
        this.host = host;
    }

    /// Starts a server. If the host stops it in the meantime, the result is a stopped server.
    ///
    /// @param transports the transports that the embedding application has created
    /// @throws NothingToRun if the arguments are malformed, or ask for help or the version
    /// @throws RefusedStart if the start fails; nothing is left running
    public static ServerLifecycle run(List<String> arguments, Map<String, String> environment,
            List<TransportProvider> transports, Host host) {
        var startup = new ServerLifecycle(host, transports);
        try {
            startup.runUninterrupted(() -> startup.start(arguments, environment));
        } catch (NothingToRun e) {
            throw e;
        } catch (Throwable e) {
            RefusedStart refusal = StartFailure.of(e);
            if (startup.stop(Optional.of(refusal))) {
                throw refusal;
            }
        }
        return startup;
    }

    /// Only an embedding program interrupts its threads.
    private void runUninterrupted(Runnable step) {
        if (host == Host.NONE) {
            OwnThread.run(step);
        } else {
            step.run();
        }
    }

    /// The steps of a start, in etcd's order.
    private void start(List<String> arguments, Map<String, String> environment) {
        Platform.check(System.getProperty("os.arch"), environment);
        Flags.Request.Run run = readConfiguration(arguments, environment);
        ServerConfig config = AdvertisedHost.update(run.config(), DefaultHost::find);
        if (identifyDirectory(config) == DataDirectoryKind.PROXY) {
            startProxy(config);
            return;
        }
        new DirectoryChoiceCheck(config.member()).run(run.ignoredDirectories());
        var server = new ServerAssembler(config, plugins(config), assembly, host == Host.NONE);
        clientUrls = server.openListeners();
        if (!server.findCluster()) {
            fallBackToProxy(config);
            return;
        }
        StartChecks.Dependencies checked = server.checkSettings();
        reportStartProgress();
        try {
            RunningMember member = server.openMember(checked, host::onStartProgress);
            server.claimDirectory();
            server.servePeers();
            server.serveMetrics();
            server.startMember(run.source());
            runningMember = Optional.of(member);
            OwnThread.create("kvd-server", false, () -> supervise(server, member)).start();
        } catch (RuntimeException | Error e) {
            server.onEarlyRefusal();
            if (e instanceof RuntimeException failure
                    && !belongsToKvd(config.member().dataDirectory())) {
                throw StartFailure.inEtcdDirectory(failure);
            }
            throw e;
        }
    }

    private static boolean belongsToKvd(Path dataDirectory) {
        try {
            return Files.exists(DataDirectory.engineRecord(dataDirectory))
                    || EtcdGuard.isGuard(DiskFiles.INSTANCE, EtcdGuard.path(dataDirectory));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /// A member that has a leader and is not ready is catching up.
    private void reportStartProgress() {
        if (host != Host.NONE) {
            new StartProgressReporter(host::onStartProgress, ready,
                    () -> runningMember.map(RunningMember::hasLeader).orElse(true), Clock.SYSTEM)
                    .schedule();
        }
    }

    private Flags.Request.Run readConfiguration(
            List<String> arguments, Map<String, String> environment) {
        Flags.Request.Run run = switch (Flags.read(arguments, environment, this::hasScheme)) {
            case Flags.Request.Print text -> throw new NothingToRun(text);
            case Flags.Request.Run given -> given;
        };
        host.onConfigured(run.config(), this::close);
        LOG.info("Running: ", "args", SecretRedactor.redactArguments(arguments));
        run.notices().forEach(notice ->
                LOG.write(notice.level(), notice.message(), notice.fields().toArray()));
        return run;
    }

    private boolean hasScheme(ServerConfig config, String scheme) {
        return catalog(config).hasScheme(scheme);
    }

    /// Determines whether the data directory belongs to a member or a proxy. The flags decide only
    /// for an empty directory.
    private static DataDirectoryKind identifyDirectory(ServerConfig config) {
        DataDirectoryKind found = DataDirectoryKind.of(config.member().dataDirectory());
        boolean proxy = config.process().proxy().mode() != ProcessConfig.ProxyMode.OFF;
        return found == DataDirectoryKind.EMPTY && proxy ? DataDirectoryKind.PROXY : found;
    }

    /// Opens the plugins only once: a native library cannot be loaded by two class loaders.
    private PluginCatalog catalog(ServerConfig config) {
        if (catalog == null) {
            catalog = PluginCatalog.open(config.storage().plugins()).with(transports);
        }
        return catalog;
    }

    private PluginCatalog plugins(ServerConfig config) {
        new PluginSelection(catalog(config), config).log();
        return assembly.add(Part.PLUGINS, catalog);
    }

    private void fallBackToProxy(ServerConfig config) {
        assembly.stopParts();
        LOG.warn("discovery cluster is full, falling back to proxy", "fallback-type", "proxy");
        startProxy(config);
    }

    private void startProxy(ServerConfig config) {
        clientUrls = new ProxyAssembler(config, plugins(config), assembly).start();
        host.onProxyServing();
        ready.complete(null);
    }

    /// Serves clients once the member is ready, and then waits for a failure or the stop. The
    /// thread stays, so that stopping after a failure needs no new thread. It handles failures only
    /// after the start's last step, so that the host never hears of a failure before the start.
    private void supervise(ServerAssembler server, RunningMember member) {
        awaitAny(member.ready(), member.failure(), stopped);
        if (!stopped.isDone() && !member.failure().isDone() && serveClients(server, member)) {
            try {
                // The application's callbacks may block.
                THREADS.newThread(() -> ready.complete(null)).start();
            } catch (OutOfMemoryError noThread) {
                fail(noThread);
            }
        }
        awaitAny(member.failure(), stopped);
        if (member.failure().isDone()) {
            fail(server.causeOf(member.failure().join()));
        }
    }

    private static void awaitAny(CompletableFuture<?>... events) {
        CompletableFuture.anyOf(events).exceptionally(failure -> null).join();
    }

    /// @return false if serving clients has failed, and the server has been stopped
    private boolean serveClients(ServerAssembler server, RunningMember member) {
        try {
            member.ready().join();
            LOG.info("published local member to cluster through raft",
                    "local-member-id", Long.toHexString(member.memberId()));
            LOG.info("ready to serve client requests");
            Optional<URI> console = server.serveClients();
            // The etcd module of Testcontainers for Node waits for this status.
            LOG.info("grpc service status changed", "service", "", "status", "SERVING");
            host.onServing(server.clientUrl(), console, member::probeLiveness);
            return true;
        } catch (Throwable e) {
            Throwable failure = e instanceof CompletionException ? e.getCause() : e;
            stop(Optional.of(StartFailure.of(server.causeOf(failure))));
            return false;
        }
    }

    private void fail(Throwable failure) {
        try {
            host.onFailure(failure);
        } finally {
            stop(Optional.of(failure));
        }
    }

    /// Stops all parts, and then completes `ready` and `stopped` with the first reason for
    /// stopping.
    ///
    /// @return whether this call was the first stop; later failures are consequences of the stop
    private boolean stop(Optional<Throwable> failure) {
        boolean first = stopReason.compareAndSet(null, failure);
        runUninterrupted(() -> {
            assembly.close();
            if (catalog != null) {
                catalog.close(); // a concurrent start may have initialized more plugins
            }
        });
        partsStopped.complete(null);
        ready.completeExceptionally(stopReason.get().orElseGet(
                () -> new CancellationException("the server was closed before it was ready")));
        stopReason.get()
                .ifPresentOrElse(stopped::completeExceptionally, () -> stopped.complete(null));
        return first;
    }

    /// Completes when clients are served, or fails when the server has stopped before that.
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /// Completes when all parts have stopped. Fails with the reason, unless the server was closed.
    public CompletableFuture<Void> stopped() {
        return stopped;
    }

    /// The bound addresses for clients.
    public List<URI> clientUrls() {
        return clientUrls;
    }

    /// The member's services for the application; empty when [#member()] is.
    public synchronized Optional<Services> services() {
        if (services.isEmpty()) {
            services = member().map(member -> Dispatcher.withLoop(
                    member.services(CallOrigin.PROCESS),
                    WaitingThreads.builder().name("kvd-application").factory(), partsStopped));
        }
        return member().flatMap(member -> services);
    }

    /// The member; empty in a proxy, and once the server stops.
    public Optional<RunningMember> member() {
        return runningMember.filter(member -> stopReason.get() == null);
    }

    @Override
    public void close() {
        stop(Optional.empty());
    }
}
