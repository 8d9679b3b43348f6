/// The membership of the cluster: ids, members and the cluster version.
///
/// Read [Membership] (an immutable state), then [Cluster] (applies changes) and [ConfChanges]
/// (encodes changes for the log). [MemberIds] derives ids as etcd does.
///
/// Raft's configuration alone says who votes. The member list of etcd up to 3.5 may have wrong
/// roles, old URLs and members of a former cluster, above all in its database. So a start, a
/// takeover and a received snapshot take the roles from the configuration, and names and URLs from
/// the list that the writing etcd worked with. They are refused if that list lacks a member of the
/// configuration. After each change of members, an invariant compares the list with the Raft core.
///
/// Not here: consensus itself, and the network to other members.
package kv.member.cluster;
