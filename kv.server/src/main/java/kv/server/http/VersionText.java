package kv.server.http;

import java.util.OptionalLong;
import kv.member.RunningMember;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.cluster.version.ReportedProgram;
import kv.member.config.Version;

/// The response of `/version`, as JSON.
public final class VersionText {

    private VersionText() {
    }

    /// The response on the client port.
    public static String of(RunningMember member) {
        return fields(Version.ETCD, member) + "}";
    }

    /// The response on the peer port, with additional fields for kvd's own version, level, room
    /// and needs. They let kvd members recognise each other; etcd ignores them.
    ///
    /// @param joins whether the member is a learner that is going to have itself promoted
    public static String forPeers(RunningMember member, boolean joins) {
        return fields(member.reportedVersion(), member) + room(member)
                + ",\"" + RemoteCluster.KVD_NEEDS_HASHES + "\":" + member.needsHashes()
                + member.leaderPreference().jsonFields()
                + (member.writesBackup()
                        ? ",\"" + RemoteCluster.KVD_WRITES_BACKUP + "\":true" : "")
                + (joins ? ",\"" + RemoteCluster.KVD_JOINS + "\":true" : "")
                + ",\"" + RemoteCluster.KVD + "\":\"" + Version.own()
                + "\",\"" + RemoteCluster.KVD_LEVEL + "\":" + ReportedProgram.LEVEL + "}";
    }

    private static String room(RunningMember member) {
        ReportedProgram.Capacity room = member.room();
        OptionalLong released = member.releasedRevision();
        ReportedProgram.Capacity quota = member.quota();
        String suffix = member.votes() ? "" : RemoteCluster.LEARNER_SUFFIX;
        return ",\"" + RemoteCluster.KVD_DATA_LIMIT + suffix + "\":" + room.limitBytes()
                + ",\"" + RemoteCluster.KVD_DATA_NEEDED + "\":" + room.neededBytes()
                + ",\"" + RemoteCluster.KVD_DATA_BORROWED + "\":" + room.borrowedBytes()
                + ",\"" + RemoteCluster.KVD_QUOTA + suffix + "\":" + quota.limitBytes()
                + ",\"" + RemoteCluster.KVD_QUOTA_USED + "\":" + quota.neededBytes()
                + (released.isEmpty() ? "" : ",\"" + RemoteCluster.KVD_RELEASED_REVISION + "\":"
                        + released.getAsLong());
    }

    private static String fields(String version, RunningMember member) {
        return "{\"etcdserver\":\"" + version
                + "\",\"etcdcluster\":\"" + member.clusterVersion().orElse("not_decided")
                + "\",\"storage\":\"" + member.storageVersion() + "\"";
    }
}
