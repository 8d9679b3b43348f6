package kv.member.cluster.version;

import java.util.Optional;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.ClusterRows;
import kv.store.schema.MetaRows;
import kv.transport.peer.PeerVersion;

/// A version of etcd that is newer than kvd knows. Every way into kvd checks for it: a takeover, a
/// restore, a rehearsal and a join.
///
/// @param kind `storage` or `cluster`
public record NewerVersion(String kind, PeerVersion version) {

    /// Checks both versions of a database. `etcdutl migrate` lowers only the storage version.
    public static Optional<NewerVersion> in(StorageReads rows) {
        return stored("storage", rows.get(Table.META, MetaRows.key(MetaRows.STORAGE_VERSION)))
                .or(() -> stored("cluster",
                        rows.get(Table.CLUSTER, ClusterRows.key(ClusterRows.CLUSTER_VERSION))));
    }

    /// Checks the version of a cluster.
    public static Optional<NewerVersion> ofCluster(PeerVersion version) {
        return of("cluster", version);
    }

    private static Optional<NewerVersion> stored(String kind, byte[] row) {
        return Optional.ofNullable(row).map(ClusterRows::version).flatMap(PeerVersion::parse)
                .flatMap(version -> of(kind, version));
    }

    private static Optional<NewerVersion> of(String kind, PeerVersion version) {
        return version.compareTo(EtcdVersions.NEWEST) > 0
                ? Optional.of(new NewerVersion(kind, version)) : Optional.empty();
    }

    /// The reason for the refusal, to follow a subject such as `the snapshot`.
    public String problem() {
        return "has the " + kind + " version " + version + ", newer than kvd's "
                + EtcdVersions.NEWEST;
    }

    /// The next step for a cluster, or for the data directory of one of its members.
    public String adviceForCluster() {
        return "while all members run etcd " + version + ", run etcdctl downgrade enable "
                + EtcdVersions.NEWEST + ", and wait until /version shows " + EtcdVersions.NEWEST
                + " for the cluster and the storage";
    }

    /// The next step for a snapshot file, whose cluster may be lost.
    public String adviceForSnapshot() {
        return "restore it with etcd " + version + " if its cluster is lost; " + adviceForCluster()
                + "; then save a new snapshot";
    }
}
