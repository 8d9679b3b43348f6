/// The membership of the cluster: ids, members and the cluster version.
///
/// Read [Membership] (an immutable state), then [Cluster] (applies changes) and [ConfChanges]
/// (encodes changes for the log). [MemberIds] derives ids as etcd does.
///
/// Not here: consensus itself, and the network to other members.
package kv.member.cluster;
