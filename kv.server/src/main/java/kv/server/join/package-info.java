/// How a member with `--join` gets into a running cluster by itself, as a client of etcd's member
/// API.
///
/// Read [Join] first. Before the member has a log, [Admission] gets it an entry as a learner; once
/// it runs, [VoteRequest] has it promoted. Both work in [Rounds]: each round begins with a
/// linearizable list of members, and takes one step or names an [Obstacle]. So a crash or a lost
/// response needs no handling of its own. What the list cannot tell is in the [IntentFile].
/// [Replacement] says when a member whose data is lost may remove its former entry.
/// [JoinReport] tells operators what a learner is doing.
///
/// A new member must not hurt the cluster. [SharedLimits] refuses it if its memory or its quota
/// would, and [LeaderSettings] warns of other differences. It tells the others its limit only after
/// the last of these checks. It asks for its vote only when [IncomingStreams] shows that the leader
/// reaches it. With data, [ClusterComparison] reports a `--join` that names another cluster.
///
/// Before each step, the member syncs its intent, and it asks for a vote only with that record. It
/// removes its former entry by id, and never answers as the former member.
///
/// Not here: the rules by which the cluster accepts a change (`kv.member.cluster`).
package kv.server.join;
