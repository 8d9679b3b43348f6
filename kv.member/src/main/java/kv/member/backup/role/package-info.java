/// Decides which member writes the continuous backup.
///
/// A kvd leader writes in its [LeaderRole]. While etcd leads, one other member writes in its
/// [FollowerRole]. Both are a [WriterRole], which also tells how current the member's state is.
///
/// Not here: what is written (kv.member.backup).
package kv.member.backup.role;
