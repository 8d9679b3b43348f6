package kv.server.join;

import java.util.List;

/// The client calls that a joining member makes to the cluster. One thread calls them and waits;
/// any thread may close.
///
/// A call that fails throws a [JoinObstacle], and may still take effect. If repeating it cannot
/// help, it throws a [kv.member.config.RefusedStart].
interface MemberApi extends AutoCloseable {

    ClusterRoster list();

    /// Returns the id of the cluster. Unlike listing the members, this needs no quorum.
    long clusterId();

    void addLearner(List<String> peerUrls);

    void remove(long id);

    /// @param roster the member list of this round, which names the leader
    void promote(long id, ClusterRoster roster);

    @Override
    void close();
}
