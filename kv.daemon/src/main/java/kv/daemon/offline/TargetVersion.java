package kv.daemon.offline;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.Membership;
import kv.member.cluster.version.EtcdVersions;
import kv.member.config.RefusedStart;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.V2Request;
import kv.store.wal.EncodedEntry;
import kv.transport.peer.PeerVersion;

/// Decides which versions of etcd can continue as a given kvd member. Stateless.
final class TargetVersion {

    private static final PeerVersion LAST_WITH_V2_ENTRIES = new PeerVersion(3, 6);
    private static final PeerVersion FIRST_WITH_V3_ENTRIES = new PeerVersion(3, 5);

    /// First byte of the log entries that contain a request in the format of the v2 API.
    private static final byte V2_ID = 0x08;
    private static final byte V2_INSIDE = 0x12;

    private TargetVersion() {
    }

    /// Parses a version of the form `X.Y`.
    ///
    /// @throws RefusedStart if kvd cannot write a directory for that version
    static PeerVersion parse(String text) {
        return PeerVersion.parse(text + ".0")
                .filter(EtcdVersions.ALL::contains)
                .orElseThrow(() -> refused("target version \"" + text + "\" is not supported; use "
                        + EtcdVersions.OLDEST + " to " + EtcdVersions.NEWEST));
    }

    /// Returns the cluster version after this member was replaced by an etcd member. If there are
    /// no other members, this is the version of that etcd.
    ///
    /// @throws RefusedStart if the other members could not work with that etcd
    static PeerVersion ofCluster(PeerVersion target, Membership members) {
        if (members.members().size() == 1) {
            return target;
        }
        PeerVersion cluster = PeerVersion.parse(members.version()).orElse(EtcdVersions.OLDEST);
        if (target.compareTo(cluster) < 0) {
            throw refused("the cluster has version " + cluster + ", and etcd " + target
                    + " cannot join it; start the member with kvd again and downgrade the cluster"
                    + " first (etcdctl downgrade enable)");
        }
        if (target.minor() > cluster.minor() + 1) {
            throw refused("the cluster has version " + cluster + ", which is too old for etcd "
                    + target + "; use --target-version " + cluster);
        }
        return cluster;
    }

    /// Checks that etcd can read the entries that the member has not applied yet.
    ///
    /// @throws RefusedStart if one of the entries has a format that this version does not know
    static void requireReadable(PeerVersion target, List<EncodedEntry> entries) {
        for (EncodedEntry entry : entries) {
            if (entry.type() == 0 && !readable(target, entry.content())) {
                throw refused("etcd " + target + " cannot read entry " + entry.index()
                        + " of the log, which is not applied yet; start the member with kvd again,"
                        + " wait until it is healthy, and stop it with SIGTERM");
            }
        }
    }

    private static boolean readable(PeerVersion target, byte[] entry) {
        if (entry.length > 0 && (entry[0] == V2_ID || entry[0] == V2_INSIDE)) {
            return target.compareTo(LAST_WITH_V2_ENTRIES) <= 0;
        }
        try {
            InternalRaftRequest request = CommandPayload.parse(entry).request();
            boolean recent = request.hasClusterVersionSet() || request.hasClusterMemberAttrSet()
                    || request.hasDowngradeInfoSet() || request.hasAuthStatus();
            return !recent || V2Request.accompanies(request)
                    || target.compareTo(FIRST_WITH_V3_ENTRIES) >= 0;
        } catch (InvalidProtocolBufferException unknown) {
            return false;
        }
    }

    private static RefusedStart refused(String reason) {
        return RefusedStart.because("cannot migrate to etcd", reason);
    }
}
