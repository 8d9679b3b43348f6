package kv.member.cluster;

import java.util.List;
import java.util.Optional;
import kv.member.cluster.version.EntryFields;
import kv.store.schema.ClusterRows;
import kv.transport.peer.PeerVersion;

/// Decides which version a cluster uses. Stateless.
public final class ClusterVersions {

    private static final PeerVersion UNDECIDED = new PeerVersion(3, 0);

    private ClusterVersions() {
    }

    /// Returns the cluster version that the leader should propose now, if any: the lowest version
    /// of all members, if this is higher than the current cluster version. If there is no cluster
    /// version yet and a member has not responded, the result is 3.0, the lowest version that a
    /// member can have.
    ///
    /// During a downgrade, the result is the target version, if every member allows it. It is never
    /// higher, because then members of the target version could not start.
    ///
    /// @param standing the current cluster version; empty if there is none
    /// @param downgrade the downgrade in progress, if there is one
    /// @param members the version of each member; empty if it has not responded
    public static Optional<String> next(String standing, ClusterRows.Downgrade downgrade,
            List<Optional<PeerVersion>> members) {
        boolean all = members.stream().allMatch(Optional::isPresent);
        Optional<PeerVersion> lowest = all
                ? members.stream().map(Optional::get).min(PeerVersion::compareTo)
                : Optional.empty();
        Optional<PeerVersion> now = PeerVersion.parse(standing);
        if (now.isEmpty()) {
            return Optional.of(text(lowest.orElse(UNDECIDED)));
        }
        if (downgrade.enabled()) {
            return PeerVersion.parse(downgrade.target())
                    .filter(target -> downgrades(now.get(), target) && lowest.isPresent()
                            && downgrades(lowest.get(), target))
                    .map(ClusterVersions::text);
        }
        return lowest.filter(version -> version.compareTo(now.get()) > 0)
                .map(ClusterVersions::text);
    }

    /// Returns the cluster version that a follower should propose now, if any: the lowest version
    /// of all members, if it has none and all have responded. Its leader may never propose one: an
    /// etcd that was restored from the same snapshot has kept the snapshot's version.
    public static Optional<String> missing(String standing, List<Optional<PeerVersion>> members) {
        return standing.isEmpty() && members.stream().allMatch(Optional::isPresent)
                ? next(standing, ClusterRows.Downgrade.NONE, members) : Optional.empty();
    }

    /// Whether a cluster can be downgraded from one version to another: only by one minor version.
    public static boolean downgrades(PeerVersion from, PeerVersion to) {
        return to.major() == from.major() && to.minor() == from.minor() - 1;
    }

    /// The cluster version, unless there is none, or it is 3.0, which only says that a member has
    /// not responded yet.
    ///
    /// @param standing the current cluster version; empty if there is none
    public static Optional<PeerVersion> decided(String standing) {
        return PeerVersion.parse(standing).filter(version -> version.compareTo(UNDECIDED) > 0);
    }

    /// Whether the cluster has a version before 3.5.
    ///
    /// @param standing the current cluster version; empty if there is none
    public static boolean before35(String standing) {
        return decided(standing).filter(version -> version.compareTo(EntryFields.ETCD_34) <= 0)
                .isPresent();
    }

    /// Formats a version as it is stored, such as `3.7.0`.
    public static String text(PeerVersion version) {
        return version + ".0";
    }
}
