package kv.member.cluster.version;

import java.util.Optional;
import kv.transport.peer.PeerVersion;

/// A release of etcd, such as 3.5.16.
///
/// @param version such as 3.5
/// @param patch such as 16
public record EtcdRelease(PeerVersion version, int patch) {

    /// Parses `major.minor.patch`, with or without a pre-release suffix.
    public static Optional<EtcdRelease> parse(String text) {
        return PeerVersion.parse(text).map(
                version -> new EtcdRelease(version, Integer.parseInt(text.split("[.+-]")[2])));
    }

    static EtcdRelease of(String text) {
        return parse(text).orElseThrow();
    }

    @Override
    public String toString() {
        return version + "." + patch;
    }
}
