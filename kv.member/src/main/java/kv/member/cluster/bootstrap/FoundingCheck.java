package kv.member.cluster.bootstrap;

import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kv.member.cluster.FoundingUrls;
import kv.member.cluster.dns.HostAddresses;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;

/// Checks the cluster flags of a member with a new data directory: `--initial-cluster` must contain
/// this member with its advertised peer URLs, and no URL twice.
final class FoundingCheck {

    private static final String REFUSAL = "discovery failed";

    private FoundingCheck() {
    }

    /// @throws RefusedStart if the flags contradict each other, with etcd's text
    static void check(ServerConfig config) {
        String name = config.member().name();
        Map<String, List<URI>> initial = config.cluster().initial();
        if (!initial.containsKey(name)) {
            throw refused("couldn't find local name \"" + name
                    + "\" in the initial cluster configuration")
                    .advise("add it to --initial-cluster, or omit that flag");
        }
        FoundingUrls.check(name, config.cluster(), HostAddresses.SYSTEM);
        Set<URI> seen = new HashSet<>();
        for (List<URI> urls : initial.values()) {
            if (!urls.stream().allMatch(seen::add)) {
                throw refused("initial cluster " + text(initial) + " has duplicate url")
                        .advise("give each member different peer URLs in --initial-cluster");
            }
        }
    }

    static RefusedStart refused(String reason) {
        return RefusedStart.because(REFUSAL, reason);
    }

    private static String text(Map<String, List<URI>> initial) {
        return initial.entrySet().stream()
                .flatMap(member -> member.getValue().stream()
                        .map(url -> member.getKey() + "=" + url))
                .collect(Collectors.joining(","));
    }
}
