package kv.server.flags;

import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;
import kv.member.config.ClusterState;
import kv.member.config.ServerConfig;
import kv.member.config.Version;
import kv.member.log.Log;
import kv.store.file.DiskFiles;
import kv.store.wal.WalDirectory;

/// Logs the effective configuration of the member, with etcd's field names.
public final class EffectiveConfig {

    private static final Log LOG = Log.of(EffectiveConfig.class);

    /// The value of etcd's flag `--v2-deprecation` in the log record. etcd 3.7 always uses this one
    /// and ignores the flag.
    private static final String V2_DEPRECATION = "write-only";

    private EffectiveConfig() {
    }

    public static void log(ServerConfig config) {
        LOG.info("starting an etcd server",
                "etcd-version", Version.ETCD,
                "kvd-version", Version.own(),
                "java-version", System.getProperty("java.version"),
                "max-cpu-available", Runtime.getRuntime().availableProcessors(),
                "max-heap-bytes", Runtime.getRuntime().maxMemory(),
                "member-initialized",
                WalDirectory.of(DiskFiles.INSTANCE, config.member().walDirectory()).holdsLog(),
                "name", config.member().name(),
                "data-dir", config.member().dataDirectory(),
                "wal-dir", config.member().walDirectory(),
                "member-dir", config.member().memberDirectory(),
                "heartbeat-interval", Duration.ofMillis(config.timing().heartbeatMs()),
                "election-timeout", Duration.ofMillis(config.timing().electionMs()),
                "initial-election-tick-advance", config.timing().initialTickAdvance(),
                "snapshot-count", config.member().snapshotCount(),
                "snapshot-catchup-entries", config.member().catchUpEntries(),
                "initial-advertise-peer-urls", config.cluster().advertisePeer(),
                "listen-peer-urls", config.listen().peer(),
                "advertise-client-urls", config.cluster().advertiseClient(),
                "listen-client-urls", config.listen().client(),
                "listen-metrics-urls", config.listen().metrics(),
                "listen-admin-urls", config.listen().admin(),
                "cors", config.listen().corsOrigins(),
                "host-whitelist", config.listen().hostWhitelist(),
                "initial-cluster", initialCluster(config),
                "initial-cluster-state", state(config.cluster().state()),
                "force-new-cluster", config.cluster().state() == ClusterState.FORCED,
                "initial-cluster-token", config.cluster().token(),
                "quota-backend-bytes", config.limits().quotaBytes(),
                "max-request-bytes", config.limits().maxRequestBytes(),
                "max-concurrent-streams", config.limits().maxConcurrentStreams(),
                "initial-corrupt-check", config.corruption().initial(),
                "corrupt-check-time-interval",
                Duration.ofNanos(config.corruption().periodicNs()),
                "compact-check-time-interval",
                Duration.ofNanos(config.corruption().compactionsNs()),
                "auto-compaction-mode",
                config.compaction().mode().name().toLowerCase(Locale.ROOT),
                "auto-compaction-retention", Duration.ofNanos(config.compaction().retention()),
                "auto-compaction-interval", Duration.ofNanos(config.compaction().retention()),
                "max-learners", config.limits().maxLearners(),
                "pre-vote", config.timing().preVote(),
                "v2-deprecation", V2_DEPRECATION,
                "storage-engine", config.storage().engine());
    }

    private static String initialCluster(ServerConfig config) {
        return config.cluster().initial().entrySet().stream()
                .flatMap(member -> member.getValue().stream()
                        .map(url -> member.getKey() + "=" + url))
                .collect(Collectors.joining(","));
    }

    private static String state(ClusterState state) {
        return state == ClusterState.EXISTING ? "existing" : "new";
    }
}
