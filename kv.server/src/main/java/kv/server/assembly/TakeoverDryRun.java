package kv.server.assembly;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.process.ProcessUser;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageProvider;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.cluster.version.ApplyDeviation.Feature;
import kv.member.cluster.version.ReportedProgram;
import kv.member.config.RootPasswordFile;
import kv.member.config.ServerConfig;
import kv.member.offline.takeover.MixedDirectoryCheck;
import kv.member.offline.takeover.TakeoverPreview;
import kv.net.Url;
import kv.server.flags.NothingToRun;
import kv.server.plugin.PluginCatalog;
import kv.server.port.NettyNetwork;
import kv.server.port.PortHolder;
import kv.server.port.TlsPorts;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.schema.MemberRow;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;
import kv.transport.netty.EventLoops;

/// Runs the checks of a first start on a data directory of etcd, and changes nothing. It runs
/// the [SettingsDryRun], but only reads the data and tries the ports, because etcd
/// may be running. A refusal skips only the checks that depend on the refused one. Confined to one
/// thread.
public final class TakeoverDryRun {

    private static final FileAccess FILES = DiskFiles.INSTANCE;

    private final ServerConfig config;
    private final CheckResults findings;
    private final Path root;
    private final WalDirectory log;
    private final SettingsDryRun settings;
    private final EventLoops loops;
    private boolean etcdRunning;

    private TakeoverDryRun(SettingsDryRun settings, EventLoops loops) {
        this.settings = settings;
        this.loops = loops;
        config = settings.config();
        findings = settings.findings();
        root = config.member().dataDirectory().toAbsolutePath().normalize();
        log = WalDirectory.of(FILES, config.member().walDirectory());
    }

    /// Checks a start with these flags and variables.
    ///
    /// @throws NothingToRun if the arguments are malformed, or ask for help or the version
    /// @throws IOException if neither the temporary directory nor the data directory is writable
    public static void run(List<String> arguments, Map<String, String> environment,
            CheckResults findings) throws IOException {
        SettingsDryRun.withSettings(arguments, environment, findings, settings -> {
            try (EventLoops loops = EventLoops.open(1)) {
                new TakeoverDryRun(settings, loops).run();
            }
        });
    }

    private void run() {
        Optional<PluginCatalog> plugins = settings.openPlugins();
        Optional<StorageProvider> engine = settings.checkPlugins(plugins);
        etcdRunning = isLogInUse();
        if (etcdRunning) {
            PortHolder.pidOf(Url.of(config.listen().peer().getFirst()))
                    .flatMap(SystemdUnit::of).ifPresent(unit -> unit.check("systemctl", findings));
        }
        Optional<TakeoverPreview> data =
                engine.flatMap(provider -> findings.attempt("data", () -> checkData(provider)));
        data.ifPresent(preview -> {
            findings.check("disk", () -> checkDisk(preview));
            checkMemory(preview);
            config.auth().rootPassword().ifPresent(file -> checkRootPassword(file, preview));
            findings.check("peers", () -> new PeerUrlCheck(config.cluster(), preview.memberId())
                    .check(preview.members().members(), findings));
        });
        findings.attempt("certificates", settings::checkCertificates).ifPresent(tls -> {
            plugins.ifPresent(found -> findings.check("ports", () -> checkPorts(found, tls)));
            data.ifPresent(preview -> findings.check("peers", () -> checkPeers(preview, tls)));
        });
    }

    private boolean isLogInUse() {
        try {
            SalvagedLog.requireUnused(log);
            return false;
        } catch (StoreRefusal usedOrUnreadable) {
            return Files.isReadable(log.path()); // the data check reports an unreadable log
        }
    }

    private TakeoverPreview checkData(StorageProvider provider) throws IOException {
        requireEtcd(provider);
        TakeoverPreview preview;
        try {
            preview = TakeoverPreview.read(FILES, root, log, provider, etcdRunning);
        } catch (StoreRefusal refusal) {
            throw StartFailure.inEtcdDirectory(refusal);
        }
        findings.reportOk("data", "member " + Long.toHexString(preview.memberId()) + " of etcd, "
                + (etcdRunning ? "running" : "stopped") + ", without keys of the v2 API");
        return preview;
    }

    private void requireEtcd(StorageProvider provider) throws IOException {
        boolean member = DataDirectoryKind.of(root) == DataDirectoryKind.MEMBER;
        boolean guarded = member && EtcdGuard.isGuard(FILES, EtcdGuard.path(root));
        if (guarded || member && FILES.exists(DataDirectory.engineRecord(root))) {
            if (!guarded) {
                refuseMixed(provider);
            }
            throw new StoreRefusal(root, "is a data directory of kvd",
                    "check it with kvd verify; there is nothing to take over.");
        }
        if (!member || !FILES.exists(EtcdGuard.path(root))) {
            throw new StoreRefusal(root, "contains no data of etcd",
                    "give the --data-dir of etcd, and run this as its user.");
        }
    }

    private void refuseMixed(StorageProvider provider) throws IOException {
        try (DataDirectory directory = DataDirectory.openReadOnly(FILES, root)) {
            directory.claimEngine(provider.name()); // only compares, since an engine is recorded
            new MixedDirectoryCheck(FILES, directory, log, provider, settings.engineOptions())
                    .requireUnmixed();
        }
    }

    private void checkDisk(TakeoverPreview preview) throws IOException {
        String user = ProcessUser.describe();
        Path snap = EtcdGuard.path(root).getParent();
        for (Path path : List.of(root, snap.getParent(), snap, log.path(),
                log.segmentFiles().getLast())) {
            if (!Files.isWritable(path)) {
                throw new StoreRefusal(path, "cannot be written by user " + user,
                        "run this, and kvd, as the user of etcd.");
            }
        }
        findings.reportOk("disk", megabytes(preview.requireSpace(FILES, root)) + " needed, "
                + megabytes(FILES.freeBytes(root)) + " free");
        String owner = Files.getOwner(snap).getName();
        if (!owner.equals(Files.getOwner(settings.scratch()).getName())) {
            findings.warn("disk", "the data belongs to user " + owner
                    + ", who may have fewer permissions than this one; check as that user");
        }
    }

    private void checkMemory(TakeoverPreview preview) {
        MemoryPlan plan = ServerAssembler.memoryPlan(config);
        String sizes = "the keys need up to " + megabytes(preview.keyIndexBytes())
                + " of a heap of " + megabytes(plan.heapBytes());
        if (preview.keyIndexBytes() <= plan.bytes(MemoryShare.DATA)) {
            findings.reportOk("memory", sizes);
        } else {
            findings.warn("memory", sizes + "; compact etcd's key history and check again, or set a"
                    + " larger -Xmx in KVD_JVM_OPTS");
        }
    }

    private void checkRootPassword(RootPasswordFile file, TakeoverPreview preview) {
        if (preview.isRestoredWithoutUsers()) {
            file.describeFault().ifPresentOrElse(fault -> findings.refuse("users", fault),
                    () -> findings.warn("users", "the data is restored and has no users, so the"
                            + " first start turns authentication on; to keep it off, remove"
                            + " --root-password-file"));
        } else if (!preview.features().contains(Feature.USERS)) {
            findings.warn("users", "authentication is off, and --root-password-file turns it on"
                    + " only if the cluster has never had a key, a lease or a user");
        }
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%d MB", Math.ceilDiv(bytes, 1_000_000));
    }

    private void checkPorts(PluginCatalog plugins, TlsPorts tls) {
        try (var trial = new PortTrial(settings.withoutNewFiles(), plugins, loops, tls)) {
            if (etcdRunning) {
                Stream.of(config.listen().peer(), config.listen().client())
                        .flatMap(List::stream).forEach(plugins::transport);
            } else {
                trial.bindMemberPorts();
                config.listen().metrics().forEach(trial::bindMetricsPort);
            }
            trial.startConsole(config.listen().client().getFirst());
        }
        findings.reportOk("ports",
                etcdRunning ? "those for peers, clients and metrics are not tried while"
                        + " etcd runs" : "all can be opened");
    }

    private void checkPeers(TakeoverPreview preview, TlsPorts tls) throws IOException {
        var remote = new RemoteCluster(new NettyNetwork(loops, MetricRegistry.none(),
                ServerAssembler.memoryPlan(config),
                NettyNetwork.dialer(config, loops, tls, config.timing().electionMs())),
                config.timing().requestTimeoutMs());
        for (MemberRow peer : preview.members().members()) {
            if (peer.id() != preview.memberId()) {
                List<URI> urls = peer.peerUrls().stream().map(URI::create).toList();
                checkPeer(peer.name().isEmpty() ? Long.toHexString(peer.id()) : peer.name(),
                        remote.program(urls).join(), preview);
            }
        }
    }

    private void checkPeer(String name, Optional<ReportedProgram> program,
            TakeoverPreview preview) {
        if (program.isEmpty()) {
            findings.warn("peers", name + " does not answer, or refuses the peer certificate; its"
                    + " version is unknown, and the cluster may need this member for its quorum");
            return;
        }
        program.get().startRefusal(preview.features()).ifPresentOrElse(
                reason -> findings.refuse("peers", name + ": " + reason),
                () -> findings.reportOk("peers", name + " runs "
                        + (program.get().isKvd() ? "kvd" : "etcd " + program.get().release())));
    }
}
