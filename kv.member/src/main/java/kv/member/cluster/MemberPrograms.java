package kv.member.cluster;

/// Whether the members of a cluster run kvd or etcd. kv.member.cluster.peer.MemberSurvey determines
/// it.
public enum MemberPrograms {

    /// Every member runs kvd.
    KVD_ALONE,
    /// At least one member runs etcd.
    MIXED,
    /// All members that have responded run kvd, but some do not respond.
    UNKNOWN
}
