package kv.server.flags.table;

import static kv.server.flags.table.Flag.legacy;
import static kv.server.flags.table.Flag.served;
import static kv.server.flags.table.Flag.withoutEffect;
import static kv.server.flags.table.FlagType.BOOL;
import static kv.server.flags.table.FlagType.DURATION;
import static kv.server.flags.table.FlagType.GATES;
import static kv.server.flags.table.FlagType.INT;
import static kv.server.flags.table.FlagType.TEXT;
import static kv.server.flags.table.FlagType.UINT32;
import static kv.server.flags.table.FlagType.URLS;
import static kv.server.flags.table.FlagType.WORDS;

import java.util.List;
import java.util.stream.Stream;
import kv.member.config.StorageConfig;

/// The flags for monitoring, logging and tuning, and those that only kvd has.
final class OperationFlags {

    static final List<Flag> MONITORING = List.of(
            served("enable-pprof", BOOL, "false",
                    "Serve flight recordings, thread dumps and the log level under /debug/pprof/.")
                    .differs("Java's recordings instead of Go's profiles"),
            served("metrics", TEXT, "basic",
                    "basic, or extensive for the durations of gRPC calls by method."),
            served("listen-metrics-urls", URLS, "",
                    "Separate addresses for /metrics and health checks."));

    static final List<Flag> LOGGING = List.of(
            served("logger", TEXT, "zap", "Logging library; only zap."),
            withoutEffect("log-package-levels", TEXT, "", "Log levels of packages (etcd 3.4).",
                    "--log-level applies to all"),
            served("log-outputs", WORDS, "default",
                    "Log outputs: default (stderr), stderr, stdout, file paths, or systemd/journal"
                            + " alone."),
            served("log-level", TEXT, "info", "debug, info, warn, error, panic or fatal."),
            served("log-format", TEXT, "json",
                    "json or console; if not set, console on a terminal."),
            served("enable-log-rotation", BOOL, "false", "Rotate the log file."),
            served("log-rotation-config-json", TEXT, "{\"maxsize\": 100, \"maxage\": 0, "
                    + "\"maxbackups\": 0, \"localtime\": false, \"compress\": false}",
                    "Settings of log rotation."),
            served("warning-apply-duration", DURATION, "100ms",
                    "Writes and reads that take longer are logged."),
            served("warning-unary-request-duration", DURATION, "300ms",
                    "Client requests that take longer are logged."),
            served("audit-file", TEXT, "",
                    "File for audit records, or off; if not set, DATA-DIR/member/audit.log."),
            served("audit-max-megabytes", INT, "50",
                    "Size of the audit file and its four predecessors together."),
            served("audit-writes", BOOL, "false",
                    "Record every write in the audit, not only range deletions and"
                            + " administration."),
            served("enable-distributed-tracing", BOOL, "false",
                    "Send traces of requests to an OpenTelemetry collector (OTLP over gRPC)."),
            served("distributed-tracing-address", TEXT, "localhost:4317",
                    "Address of the collector."),
            served("distributed-tracing-service-name", TEXT, "etcd", "Service name in traces."),
            served("distributed-tracing-instance-id", TEXT, "", "Name of this member in traces."),
            served("distributed-tracing-sampling-rate", INT, "0",
                    "Traced requests per million, apart from those that their clients trace."));

    static final List<Flag> BEHAVIOUR = List.of(
            served("enable-grpc-gateway", BOOL, "true",
                    "Serve the JSON gateway under /v3 on the client port."),
            served("enable-v2", BOOL, "false",
                    "Serve the v2 API of etcd 3.4 and 3.5 under /v2 on the client port."),
            served("corrupt-check-time", DURATION, "0s",
                    "Interval of corruption checks between members; 0s for none. At a replica of"
                            + " etcd, of its comparison with etcd; 0s for one hour."),
            served("compact-hash-check-time", DURATION, "1m0s",
                    "Interval of checks of compaction hashes."),
            served("compaction-batch-limit", INT, "0",
                    "Revisions that a compaction deletes in one batch; 0 for 1000."),
            served("compaction-sleep-interval", DURATION, "0s",
                    "Pause between compaction batches; 0s for none.")
                    .differs("no pause by default, because writes have priority anyway"),
            served("watch-progress-notify-interval", DURATION, "0s",
                    "Interval of progress notifications to idle watchers; 0s for 10m."),
            withoutEffect("downgrade-check-time", DURATION, "5s", "Interval of downgrade checks.",
                    "a downgrade ends when it is canceled"),
            served("feature-gates", GATES, "", "Feature gates: A=true,B=false.")
                    .differs("only " + String.join(", ", FeatureGates.SERVED)
                            + " have an effect"));

    static final List<Flag> UNSAFE = List.of(
            served("force-new-cluster", BOOL, "false",
                    "Start as a cluster of one, with all data in the log of this member. Clients"
                            + " that watch must then be restarted; kvd recover avoids that."),
            served("unsafe-no-fsync", BOOL, "false",
                    "Do not call fsync; a power failure can destroy all data. For tests."));

    static final List<Flag> OWN = List.of(
            served("storage-engine", TEXT, StorageConfig.DEFAULT_ENGINE,
                    "Storage engine; fixed when the data directory is created."),
            served("storage-option", TEXT, "",
                    "Settings of the storage engine: name=value, separated by commas."),
            served("memory-limit", TEXT, "", "Memory that the member may use, such as 512m or 4g;"
                    + " that of the machine or container if empty."),
            served("watcher-memory-percent", UINT32, "2", "Percentage of the heap for watchers,"
                    + " from 2 to 25. The memory for data shrinks by what the watchers gain."),
            served("max-event-loops", UINT32, "8", "Most threads that serve the connections of"
                    + " clients. Each thread with watchers adds to the CPU time of a write."),
            served("leader-priority", UINT32, "", "A leader hands over to a healthy voter with a"
                    + " higher number; 0 is the lowest. Members without the flag take no part."),
            served("watch-progress-notify-all", BOOL, "false", "At compactions and at a clean stop,"
                    + " send progress notifications also to watchers that did not ask for them."),
            served("verify-files-interval", DURATION, "24h0m0s", "Interval of a slow verification"
                    + " of this member's files in the background; 0s for none."),
            served("root-password-file", TEXT, "",
                    "File with root's password. A new cluster, or a restored one without users,"
                            + " then begins with authentication."),
            served("tls-provider", TEXT, "", "auto (if empty), java, or boringssl, which gives"
                    + " clients with certificates lower latency after a start and the post-quantum"
                    + " key exchange, but refuses Ed25519 and P-521 keys, and a key usage without"
                    + " digitalSignature."),
            served("plugin-dir", TEXT, "", "Directory with plugins: jars, or directories of jars; "
                    + "the directory plugins/ of the installation if empty."),
            served("plugin-option", WORDS, "", "Settings of plugins: NAME.KEY=VALUE, separated by "
                    + "commas; kvd plugins lists them."),
            served("disable-plugin", WORDS, "", "Plugins, or entries of plugin-dir, that are not "
                    + "used: names, separated by commas."),
            served("listen-admin-urls", URLS, "", "Addresses for the browser console; no console if"
                    + " empty. Without https and users, only loopback addresses."),
            served("admin-cert-file", TEXT, "", "Certificate of the console; cert-file if empty."),
            served("admin-key-file", TEXT, "", "Private key of admin-cert-file."),
            served("admin-trusted-ca-file", TEXT, "",
                    "CA of the certificates that browsers must present to the console."),
            served("admin-environment", TEXT, "",
                    "Name and colour of the environment in the console, such as production:red."),
            served("admin-read-only", BOOL, "false", "Refuse all changes through the console."),
            served("admin-masked-keys", WORDS, "*/secrets/*",
                    "Keys whose values the console shows only after a click, which is logged; * is"
                            + " any text."));

    static final List<Flag> BACKUP = List.of(
            served("backup-url", TEXT, "", "Where the cluster keeps a continuous backup: "
                    + "file:///DIRECTORY or s3://BUCKET/PATH; none if empty."),
            served("backup-key-file", TEXT, "", "File with the key that encrypts the backup."),
            served("backup-max-lag", DURATION, "5s", "How far the backup may be behind."),
            served("backup-snapshot-interval", DURATION, "24h0m0s",
                    "Time between two snapshots in the backup."),
            served("backup-retention", DURATION, "168h0m0s",
                    "How long a moment can be restored from the backup, such as 30d."));

    static final List<Flag> LEGACY = Stream.of("cluster-active-size", "cluster-remove-delay",
            "cluster-sync-interval", "config", "force", "max-result-buffer", "max-retry-attempts",
            "peer-heartbeat-interval", "peer-election-timeout", "retry-interval", "snapshot", "v",
            "vv", "test.coverprofile", "test.outputdir").map(name -> legacy(name)).toList();

    private OperationFlags() {
    }
}
