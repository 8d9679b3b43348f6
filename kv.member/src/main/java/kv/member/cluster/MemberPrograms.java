package kv.member.cluster;

/// Whether the members of a cluster run kvd or etcd. The leader determines it, in
/// kv.member.peer.VersionMonitor.
public enum MemberPrograms {

    /// Every member runs kvd.
    KVD_ALONE,
    /// At least one member runs etcd.
    MIXED,
    /// All members that have responded run kvd, but some have not responded yet.
    UNKNOWN
}
