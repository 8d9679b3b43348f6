package kv.server.flags;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kv.api.text.SizeText;
import kv.member.config.AuthConfig;
import kv.member.config.ClusterConfig;
import kv.member.config.ClusterState;
import kv.member.config.CompactionConfig;
import kv.member.config.CorruptionConfig;
import kv.member.config.Discovery;
import kv.member.config.LimitConfig;
import kv.member.config.ListenConfig;
import kv.member.config.LogConfig;
import kv.member.config.MemberConfig;
import kv.member.config.PluginConfig;
import kv.member.config.ProcessConfig;
import kv.member.config.RefusedStart;
import kv.member.config.RootPasswordFile;
import kv.member.config.ServerConfig;
import kv.member.config.StorageConfig;
import kv.member.config.TimingConfig;
import kv.net.IpAddresses;
import kv.net.Url;
import kv.server.flags.table.FeatureGates;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.text.BadValue;
import kv.server.flags.text.CompactionRetention;
import kv.server.flags.text.InitialCluster;
import kv.server.flags.text.UrlText;
import kv.store.memory.MemoryPlan;
import kv.store.password.Bcrypt;

/// Creates the configuration records from verified flags. Derives missing values from other flags,
/// and collects notices for the log.
final class ConfigBuilder {

    private static final String DEFAULT_NAME = "default";
    private static final String DEFAULT_CLUSTER = "default=http://localhost:2380";
    private static final long DEFAULT_SNAPSHOT_COUNT = 10_000;
    private static final long DEFAULT_COMMIT_NS = Duration.ofMillis(100).toNanos();
    private static final long DEFAULT_PROGRESS_NS = Duration.ofMinutes(10).toNanos();
    private static final long MAX_AUDIT_MEGABYTES = 1 << 20;
    private static final long DEFAULT_SLOW_REQUEST_NS = Duration.ofMillis(300).toNanos();
    private static final long MIN_PROGRESS_NS = Duration.ofMillis(100).toNanos();
    private static final int DEFAULT_COMMIT_OPERATIONS = 10_000;
    private static final int DEFAULT_COMPACTION_BATCH = 1_000;
    private static final long DEFAULT_TOKEN_TTL_SECONDS = 300;
    private static final long MAX_REQUEST_BYTES = 1L << 30;
    private static final long MIN_MEMORY_BYTES = 128L << 20;
    private static final long MAX_MEGABYTES = Long.MAX_VALUE >> 20;
    private static final long NS_PER_MS = 1_000_000;

    private final FlagValues values;
    private final List<Notice> notices;

    ConfigBuilder(FlagValues values, List<Notice> notices) {
        this.values = values;
        this.notices = notices;
    }

    ServerConfig build() {
        notePassedOver();
        List<URI> advertisePeer = advertised("initial-advertise-peer-urls", "listen-peer-urls");
        return new ServerConfig(member(), timing(), listen(), cluster(advertisePeer), limits(),
                compaction(), auth(), storage(), corruption(),
                new SecurityReader(values).read(), log(), process(advertisePeer));
    }

    private void notePassedOver() {
        for (String name : values.names()) {
            Flag flag = FlagTable.find(name).orElseThrow();
            Flag.Treatment treatment = flag.treatment();
            if (FlagTable.DEPRECATIONS.containsKey(name)) {
                notices.add(Notice.warn(FlagTable.DEPRECATIONS.get(name)));
            }
            if (treatment == Flag.Treatment.LEGACY) {
                notices.add(Notice.warn("ignored flag in argument", "flag", name));
            } else if (treatment == Flag.Treatment.WITHOUT_EFFECT && !values.standard(name)) {
                notices.add(Notice.warn("flag has no effect in kvd",
                        "flag", name, "reason", flag.difference()));
            }
        }
        Map<String, Boolean> standard = FeatureGates.parse("");
        values.gates().forEach((gate, on) -> {
            if (!on.equals(standard.get(gate)) && !FeatureGates.SERVED.contains(gate)) {
                notices.add(Notice.warn("feature gate has no effect in kvd", "gate", gate));
            }
        });
    }

    private MemberConfig member() {
        String name = values.text("name");
        if (name.equals(DEFAULT_NAME)) {
            notices.add(Notice.warn("it isn't recommended to use default name, please set a value "
                    + "for --name. Note that etcd might run into issue when multiple members have "
                    + "the same default name", "name", name));
        }
        String directory = values.text("data-dir");
        if (directory.isEmpty()) {
            directory = name + ".etcd";
            notices.add(Notice.warn("'data-dir' was empty; using default", "data-dir", directory));
        }
        long count = values.number("snapshot-count");
        String wal = values.text("wal-dir");
        return new MemberConfig(
                name,
                Path.of(directory),
                wal.isEmpty() ? Optional.empty() : Optional.of(Path.of(wal)),
                count == 0 ? DEFAULT_SNAPSHOT_COUNT : count,
                values.number("snapshot-catchup-entries"));
    }

    private TimingConfig timing() {
        return new TimingConfig(
                values.number("heartbeat-interval"),
                values.number("election-timeout"),
                values.flag("initial-election-tick-advance"),
                values.flag("pre-vote"),
                watchProgress(),
                values.flag("watch-progress-notify-all"),
                values.optionalNumber("leader-priority"));
    }

    private long watchProgress() {
        long intervalNs = values.durationNs("watch-progress-notify-interval");
        if (intervalNs <= 0) {
            return DEFAULT_PROGRESS_NS;
        }
        if (intervalNs < MIN_PROGRESS_NS) {
            notices.add(Notice.warn("adjusting watch progress notify interval to minimum period",
                    "min-watch-progress-notify-interval", "100ms"));
        }
        return Math.max(intervalNs, MIN_PROGRESS_NS);
    }

    private ListenConfig listen() {
        return new ListenConfig(
                values.urls("listen-client-urls"),
                values.urls("listen-client-http-urls"),
                values.urls("listen-peer-urls"),
                values.urls("listen-metrics-urls"),
                values.urls("listen-admin-urls"),
                console(),
                names("cors"),
                names("host-whitelist"),
                values.flag("enable-grpc-gateway"),
                values.flag("enable-v2"));
    }

    private ListenConfig.Console console() {
        return new ListenConfig.Console(
                values.text("admin-environment"),
                values.flag("admin-read-only"),
                values.words("admin-masked-keys").stream()
                        .filter(pattern -> !pattern.isEmpty()).toList());
    }

    private Set<String> names(String flag) {
        Set<String> names = new LinkedHashSet<>(values.words(flag));
        names.remove("");
        return names;
    }

    private ClusterConfig cluster(List<URI> advertisePeer) {
        Discovery discovery =
                new JoinFlagReader(values).read().orElseGet(new DiscoveryReader(values)::read);
        return new ClusterConfig(
                initial(advertisePeer, discovery),
                discovery instanceof Discovery.Keys keys
                        ? keys.token() : values.text("initial-cluster-token"),
                clusterState(),
                values.flag("strict-reconfig-check"),
                advertisePeer,
                advertised("advertise-client-urls", "listen-client-urls"),
                discovery,
                values.flag("replica"),
                values.given("initial-advertise-peer-urls")
                        && advertisePeer.stream().noneMatch(UrlText::anyPort));
    }

    private ClusterState clusterState() {
        return values.flag("force-new-cluster") ? ClusterState.FORCED : ClusterState.valueOf(
                values.text("initial-cluster-state").toUpperCase(Locale.ROOT));
    }

    /// Returns the advertised URLs. If the flag is not set, the default applies. Exception: if the
    /// listener has port 0, the result is the listener's URL, in which the assembly later inserts
    /// the actual port.
    private List<URI> advertised(String name, String listener) {
        List<URI> listened = values.urls(listener);
        boolean any = listened.stream().anyMatch(UrlText::anyPort);
        return any && !values.given(name) ? listened : values.urls(name);
    }

    /// Returns the initial members. If the flag has its default value, the cluster consists of this
    /// member with its name and advertised URLs, as in etcd. With the default name, this applies
    /// only to port 0.
    private SortedMap<String, List<URI>> initial(List<URI> advertisePeer, Discovery discovery) {
        String name = values.text("name");
        String text = values.text("initial-cluster");
        if (!(discovery instanceof Discovery.Flags)) {
            return new TreeMap<>(Map.of(name, advertisePeer));
        }
        if (!values.fromFile() && !values.given("initial-cluster")
                && !values.text("discovery-srv-name").isEmpty()) {
            return new TreeMap<>();
        }
        if (name.isEmpty()) {
            return InitialCluster.parse(text);
        }
        boolean follows = !name.equals(DEFAULT_NAME)
                || advertisePeer.stream().anyMatch(UrlText::anyPort);
        if (text.equals(DEFAULT_CLUSTER) && follows) {
            return InitialCluster.parse(advertisePeer.stream().map(url -> name + "=" + url)
                    .collect(Collectors.joining(",")));
        }
        return InitialCluster.parse(text);
    }

    private LimitConfig limits() {
        long quota = values.number("quota-backend-bytes");
        long request = values.number("max-request-bytes");
        if (request > MAX_REQUEST_BYTES) {
            throw RefusedStart.because(BadValue.REFUSAL, "--max-request-bytes " + request
                    + " is above the maximum (" + MAX_REQUEST_BYTES + ")");
        }
        return new LimitConfig(
                quota == 0 ? LimitConfig.DEFAULT_QUOTA_BYTES : quota,
                memoryLimit(),
                watcherMemoryPercent(),
                maxEventLoops(),
                (int) request,
                (int) Math.min(Integer.MAX_VALUE, values.number("max-txn-ops")),
                values.number("max-concurrent-streams"),
                maxLearners(),
                values.durationNs("warning-apply-duration"),
                keepAlive());
    }

    private long memoryLimit() {
        String text = values.text("memory-limit");
        long bytes = text.isEmpty() ? Long.MAX_VALUE : SizeText.parse(text).orElse(0);
        if (bytes < MIN_MEMORY_BYTES) {
            throw RefusedStart.because(BadValue.REFUSAL, "--memory-limit " + text
                    + " is not a size of at least 128m; use a value such as 512m or 4g");
        }
        return bytes;
    }

    private int watcherMemoryPercent() {
        long percent = values.number("watcher-memory-percent");
        if (percent < MemoryPlan.DEFAULT_WATCHER_PERCENT
                || percent > MemoryPlan.MAX_WATCHER_PERCENT) {
            throw RefusedStart.because(BadValue.REFUSAL, "--watcher-memory-percent " + percent
                    + " is out of range; use a number from " + MemoryPlan.DEFAULT_WATCHER_PERCENT
                    + " to " + MemoryPlan.MAX_WATCHER_PERCENT);
        }
        return (int) percent;
    }

    private int maxEventLoops() {
        long count = values.number("max-event-loops");
        if (count == 0) {
            throw RefusedStart.because(BadValue.REFUSAL,
                    "--max-event-loops 0 is out of range; use at least 1, or remove the flag");
        }
        return (int) Math.min(Integer.MAX_VALUE, count);
    }

    /// Reads `--max-learners`.
    ///
    /// @throws RefusedStart with etcd's text if the number is negative
    private int maxLearners() {
        long learners = values.number("max-learners");
        if (learners < 0) {
            throw RefusedStart.because(
                    "discovery failed", "membership: too many learner members in cluster");
        }
        return (int) Math.min(Integer.MAX_VALUE, learners);
    }

    private CompactionConfig compaction() {
        return CompactionRetention.parse(values.text("auto-compaction-mode"),
                values.text("auto-compaction-retention"));
    }

    private AuthConfig auth() {
        long cost = values.number("bcrypt-cost");
        boolean usable = cost >= Bcrypt.MIN_COST && cost <= Bcrypt.MAX_COST;
        if (!usable) {
            notices.add(Notice.warn("use default bcrypt cost instead of the invalid given cost",
                    "min-cost", Bcrypt.MIN_COST, "max-cost", Bcrypt.MAX_COST,
                    "default-cost", Bcrypt.DEFAULT_COST, "given-cost", cost));
        }
        long ttl = values.number("auth-token-ttl");
        return new AuthConfig(values.text("auth-token"),
                TimeUnit.SECONDS.toNanos(ttl == 0 ? DEFAULT_TOKEN_TTL_SECONDS : ttl),
                usable ? (int) cost : Bcrypt.DEFAULT_COST, values.flag("client-cert-auth"),
                Optional.of(values.text("root-password-file")).filter(path -> !path.isEmpty())
                        .map(Path::of).map(RootPasswordFile::new));
    }

    private CorruptionConfig corruption() {
        return new CorruptionConfig(
                values.gates().get(FeatureGates.INITIAL_CORRUPT_CHECK),
                values.durationNs("corrupt-check-time"),
                values.gates().get(FeatureGates.COMPACT_HASH_CHECK),
                values.durationNs("compact-hash-check-time"),
                values.durationNs("verify-files-interval"));
    }

    private LimitConfig.KeepAlive keepAlive() {
        return new LimitConfig.KeepAlive(
                values.durationNs("grpc-keepalive-min-time") / NS_PER_MS,
                values.durationNs("grpc-keepalive-interval") / NS_PER_MS,
                values.durationNs("grpc-keepalive-timeout") / NS_PER_MS);
    }

    private StorageConfig storage() {
        long defragMegabytes = values.number("bootstrap-defrag-threshold-megabytes");
        return new StorageConfig(
                values.text("storage-engine"),
                engineOptions(),
                standing(values.durationNs("backend-batch-interval"), DEFAULT_COMMIT_NS),
                count("backend-batch-limit", DEFAULT_COMMIT_OPERATIONS),
                count("compaction-batch-limit", DEFAULT_COMPACTION_BATCH),
                standing(values.durationNs("compaction-sleep-interval"), 0),
                Math.min(defragMegabytes, MAX_MEGABYTES) << 20,
                fsync(),
                plugins(),
                new BackupFlagReader(values).read());
    }

    private PluginConfig plugins() {
        List<String> options = values.fromFile() && values.given("plugin-option")
                ? values.words("plugin-option") : PluginConfig.split(values.text("plugin-option"));
        return PluginConfig.of(values.text("plugin-dir"), options, values.words("disable-plugin"));
    }

    private boolean fsync() {
        if (!values.flag("unsafe-no-fsync")) {
            return true;
        }
        notices.add(Notice.warn("UNSAFE: fsync is off; a power failure or a system crash can "
                + "destroy all data of this member, including acknowledged writes; use this "
                + "only for tests", "flag", "unsafe-no-fsync"));
        return false;
    }

    private int count(String name, int standard) {
        return (int) Math.min(standing(values.number(name), standard), Integer.MAX_VALUE);
    }

    private static long standing(long given, long standard) {
        return given <= 0 ? standard : Math.min(given, Integer.MAX_VALUE * NS_PER_MS);
    }

    private Map<String, String> engineOptions() {
        Map<String, String> options = new LinkedHashMap<>();
        for (String option : values.words("storage-option")) {
            int equals = option.indexOf('=');
            if (equals > 0) {
                options.put(option.substring(0, equals), option.substring(equals + 1));
            } else if (!option.isEmpty()) {
                throw RefusedStart.because(BadValue.REFUSAL,
                        "--storage-option must be name=value, separated by commas: " + option);
            }
        }
        return options;
    }

    private ProcessConfig process(List<URI> advertisePeer) {
        long slowNs = values.durationNs("warning-unary-request-duration");
        return new ProcessConfig(values.text("metrics").equals("extensive"),
                values.flag("enable-pprof"), slowNs == 0 ? DEFAULT_SLOW_REQUEST_NS : slowNs,
                values.flag("memory-mlock"), values.flag("socket-reuse-port"), proxy(), tracing(),
                localAddress(advertisePeer), audit());
    }

    private ProcessConfig.Audit audit() {
        String file = values.text("audit-file");
        long megabytes = values.number("audit-max-megabytes");
        if (megabytes < 1 || megabytes > MAX_AUDIT_MEGABYTES) {
            throw RefusedStart.because("invalid --audit-max-megabytes",
                    megabytes + " is not between 1 and " + MAX_AUDIT_MEGABYTES);
        }
        return new ProcessConfig.Audit(!file.equals("off"),
                Optional.of(file).filter(name -> !name.isEmpty()).map(Path::of),
                megabytes << 20, values.flag("audit-writes"));
    }

    /// The first advertised IP address that other machines can reach, if the gate asks for it.
    private Optional<InetAddress> localAddress(List<URI> advertisePeer) {
        if (!values.gates().get(FeatureGates.SET_MEMBER_LOCAL_ADDR)) {
            return Optional.empty();
        }
        Optional<InetAddress> local = advertisePeer.stream()
                .flatMap(url -> IpAddresses.parse(Url.of(url).host()).stream())
                .filter(ip -> !ip.isLoopbackAddress() && !ip.isAnyLocalAddress()).findFirst();
        notices.add(local.isPresent()
                ? Notice.info("setting member local address",
                        "LocalAddr", local.get().getHostAddress())
                : Notice.warn("SetMemberLocalAddr needs an advertised peer URL with an IP address"
                        + " other than loopback", "advertise-peer-urls", advertisePeer));
        return local;
    }

    private Optional<ProcessConfig.Tracing> tracing() {
        return values.flag("enable-distributed-tracing")
                ? Optional.of(new ProcessConfig.Tracing(
                        values.text("distributed-tracing-address"),
                        values.text("distributed-tracing-service-name"),
                        values.text("distributed-tracing-instance-id"),
                        (int) values.number("distributed-tracing-sampling-rate")))
                : Optional.empty();
    }

    private ProcessConfig.Proxy proxy() {
        return new ProcessConfig.Proxy(
                ProcessConfig.ProxyMode.valueOf(
                        values.text("proxy").toUpperCase(Locale.ROOT)),
                values.text("discovery-fallback").equals("proxy"),
                values.number("proxy-failure-wait"),
                values.number("proxy-refresh-interval"),
                values.number("proxy-dial-timeout"),
                values.number("proxy-read-timeout"));
    }

    private LogConfig log() {
        Optional<LogConfig.Format> format = values.given("log-format")
                && !values.text("log-format").isEmpty()
                ? Optional.of(LogConfig.Format.valueOf(
                        values.text("log-format").toUpperCase(Locale.ROOT)))
                : Optional.empty();
        List<String> outputs = values.words("log-outputs").stream()
                .map(output -> output.equals("default") ? "stderr" : output).distinct().toList();
        return new LogConfig(
                level(values.text("log-level")), format, outputs, RotationText.parse(values));
    }

    /// Parses the name of a zap level; empty text means `info`. Levels above `error` become
    /// `error`.
    ///
    /// @throws BadCommandLine if the name is unknown. etcd panics in this case, with the same exit
    ///     code
    private static System.Logger.Level level(String name) {
        boolean known = name.equals(name.toLowerCase(Locale.ROOT))
                || name.equals(name.toUpperCase(Locale.ROOT));
        return switch (known ? name.toLowerCase(Locale.ROOT) : name) {
            case "debug" -> System.Logger.Level.DEBUG;
            case "", "info" -> System.Logger.Level.INFO;
            case "warn" -> System.Logger.Level.WARNING;
            case "error", "dpanic", "panic", "fatal" -> System.Logger.Level.ERROR;
            default -> throw new BadCommandLine("unrecognized level: \"" + name + "\"");
        };
    }
}
