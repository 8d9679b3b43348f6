package kv.server.join;

import java.util.List;

/// The calls that a join makes at the cluster. One thread calls them and waits; any thread may
/// close.
///
/// A call that fails throws an [Obstacle], and may still take effect. If repeating it cannot help,
/// it throws a [kv.member.config.RefusedStart].
interface MemberApi extends AutoCloseable {

    Roster list();

    /// The id of the cluster. Unlike the list, it needs no quorum.
    long clusterId();

    void addLearner(List<String> peerUrls);

    void remove(long id);

    /// @param roster the list of this round, which names the leader
    void promote(long id, Roster roster);

    @Override
    void close();
}
