package kv.server.telemetry;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.RunningMember;
import kv.member.config.ServerConfig;
import kv.member.config.Version;

/// Metrics of the whole server, with etcd's names where etcd has the same metric.
public final class ServerMetrics {

    private ServerMetrics() {
    }

    /// Registers the metrics.
    public static void bind(MetricRegistry registry, ServerConfig config, RunningMember member) {
        registry.gauge("etcd_server_version", "Which version is running. 1 for 'server_version' "
                + "label with current version.", Map.of("server_version", Version.ETCD), () -> 1);
        registry.gauge("kvd_server_version", "Which version of kvd is running.",
                Map.of("kvd_version", Version.own()), () -> 1);
        registry.gauge("etcd_network_known_peers", "The current number of known peers.",
                knownPeer(member.memberId(), member.memberId()), () -> 1);
        registry.gauge("etcd_server_is_learner",
                "Whether or not this member is a learner. 1 if is, 0 otherwise.", Map.of(),
                () -> member.learner() ? 1 : 0);
        registry.gauge("etcd_server_quota_backend_bytes",
                "Current backend storage quota size in bytes.", Map.of(),
                () -> config.limits().quotaBytes());
        String mode = config.compaction().enabled()
                ? config.compaction().mode().name().toLowerCase(Locale.ROOT) : "off";
        registry.gauge("kvd_auto_compaction_mode", "1 for the mode of automatic compaction:"
                + " off, periodic, revision or space.", Map.of("mode", mode), () -> 1);
        feature(registry, "InitialCorruptCheck", config.corruption().initial());
        feature(registry, "CompactHashCheck", config.corruption().compactions());
    }

    /// Labels for a known peer. Like etcd, this class counts the member itself as a peer; the links
    /// to other members register the others.
    private static Map<String, String> knownPeer(long local, long remote) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("Local", Long.toHexString(local));
        labels.put("Remote", Long.toHexString(remote));
        return labels;
    }

    private static void feature(MetricRegistry registry, String name, boolean enabled) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("name", name);
        labels.put("stage", "ALPHA");
        registry.gauge("etcd_server_feature_enabled",
                "Whether or not a feature is enabled. 1 is enabled, 0 is not.", labels,
                () -> enabled ? 1 : 0);
    }
}
