package kv.member.config;

/// How the member gets its cluster: the value of `--initial-cluster-state`, which applies to a new
/// data directory, or `--force-new-cluster`.
public enum ClusterState {
    /// Bootstrap a new cluster of the initial members.
    NEW,
    /// Join an existing cluster.
    EXISTING,
    /// Continue as the only member with the existing data (`--force-new-cluster`). With a new data
    /// directory, the same as [#NEW].
    FORCED
}
