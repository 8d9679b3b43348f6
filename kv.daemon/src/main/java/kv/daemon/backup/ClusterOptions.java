package kv.daemon.backup;

import java.util.Optional;
import java.util.function.Predicate;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.FoundingUrls;
import kv.member.cluster.dns.HostAddresses;
import kv.member.config.ClusterConfig;
import kv.server.flags.Flags;
import picocli.CommandLine.Option;

/// The flags that describe the new cluster of a restore. They are the same as the server's.
final class ClusterOptions {

    private static final String DEFAULT_TOKEN = "etcd-cluster";

    @Option(names = "--name", defaultValue = "default", paramLabel = "NAME",
            description = "this member's name (default: ${DEFAULT-VALUE})")
    private String name = "";

    @Option(names = "--initial-cluster", defaultValue = "default=http://localhost:2380",
            paramLabel = "NAME=URL,...",
            description = "all members of the new cluster (default: ${DEFAULT-VALUE})")
    private String initialCluster = "";

    @Option(names = "--initial-cluster-token", paramLabel = "TOKEN",
            description = "used to derive the new cluster's id (default: " + DEFAULT_TOKEN
                    + " for a snapshot, and a new one for a backup)")
    private Optional<String> token = Optional.empty();

    @Option(names = "--initial-advertise-peer-urls", defaultValue = "http://localhost:2380",
            paramLabel = "URL,...",
            description = "peer URLs of this member (default: ${DEFAULT-VALUE})")
    private String peerUrls = "";

    String name() {
        return name;
    }

    boolean hasToken() {
        return token.isPresent();
    }

    /// Makes the token depend on the restored data. So the ids differ from those of the cluster
    /// that wrote the data, and of members that restore other data.
    ///
    /// @return the token that is used from now on
    String bindToken(String data) {
        token = Optional.of(tokenBoundTo(data));
        return token.get();
    }

    private String tokenBoundTo(String data) {
        return token.orElse("restored") + "-" + data;
    }

    /// The ids that the cluster and its members get after [#bindToken].
    ClusterBootstrap idsBoundTo(String data) {
        return ClusterBootstrap.of(name,
                Flags.cluster(initialCluster, tokenBoundTo(data), peerUrls, _ -> true));
    }

    /// The initial members with their ids.
    ///
    /// @param schemes whether a transport plugin has a URL scheme
    /// @throws SnapshotFailure if this member is not among the initial members
    /// @throws kv.member.config.RefusedStart when URLs are invalid or inconsistent
    ClusterBootstrap founding(Predicate<String> schemes) {
        ClusterConfig cluster =
                Flags.cluster(initialCluster, token.orElse(DEFAULT_TOKEN), peerUrls, schemes);
        if (!cluster.initial().containsKey(name)) {
            throw SnapshotFailure.because("couldn't find local name \"" + name
                    + "\" in the initial cluster configuration");
        }
        FoundingUrls.check(name, cluster, HostAddresses.SYSTEM);
        return ClusterBootstrap.of(name, cluster);
    }
}
