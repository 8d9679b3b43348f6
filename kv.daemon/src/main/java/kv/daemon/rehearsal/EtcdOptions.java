package kv.daemon.rehearsal;

import java.util.Optional;
import java.util.OptionalLong;
import kv.member.cluster.version.EtcdRelease;
import kv.member.cluster.version.EtcdVersions;
import kv.member.config.TimingConfig;
import picocli.CommandLine.Option;

/// The facts about etcd that affect the result of an entry, but are in none of etcd's files.
final class EtcdOptions {

    @Option(names = "--etcd-version", paramLabel = "X.Y.Z", description = "release of etcd, whose"
            + " rules the replay follows (default: 3.4.23 for 3.4, otherwise the newest rules)")
    private Optional<String> version = Optional.empty();

    @Option(names = "--heartbeat-interval", paramLabel = "MS",
            description = "etcd's value of this flag (default: 100)")
    private int heartbeatMs = 100;

    @Option(names = "--election-timeout", paramLabel = "MS", description = "etcd's value of this"
            + " flag, from which the shortest lease follows (default: 1000)")
    private int electionMs = 1000;

    /// @throws RehearsalRefusal if a flag has an invalid value
    void check() {
        if (version.isPresent() && release().isEmpty()) {
            throw new RehearsalRefusal("--etcd-version is not a release of " + EtcdVersions.OLDEST
                    + " to " + EtcdVersions.NEWEST, "give three numbers, such as 3.5.21");
        }
        if (heartbeatMs <= 0 || electionMs <= 0) {
            throw new RehearsalRefusal("--heartbeat-interval and --election-timeout must be"
                    + " positive", "give etcd's values, in milliseconds");
        }
    }

    Optional<EtcdRelease> release() {
        return version.flatMap(EtcdRelease::parse)
                .filter(release -> EtcdVersions.ALL.contains(release.version()));
    }

    long minLeaseTtlSeconds() {
        return new TimingConfig(heartbeatMs, electionMs, false, false, 0, false,
                OptionalLong.empty()).minLeaseTtlSeconds();
    }
}
