package kv.member.cluster.version;

import java.util.List;
import kv.api.text.EtcdReleases;
import kv.transport.peer.PeerVersion;

/// The etcd versions of [EtcdReleases] as major and minor numbers, which members compare.
public final class EtcdVersions {

    /// The versions beside which kvd runs, the oldest first.
    public static final List<PeerVersion> ALL =
            EtcdReleases.ALL.stream().map(release -> EtcdRelease.of(release).version()).toList();

    /// The oldest version beside which kvd runs.
    public static final PeerVersion OLDEST = ALL.getFirst();

    /// The version that kvd is compatible with.
    public static final PeerVersion NEWEST = ALL.getLast();

    private EtcdVersions() {
    }
}
