/// How a member with `--join` gets into a running cluster by itself, as a client of etcd's member
/// API.
///
/// Read [Join] first. Before the member has a log, [Admission] gets it an entry as a learner; once
/// it runs, [VoteRequest] has it promoted. Both work in [Rounds]: each round begins with a
/// linearizable list of members, and takes one step or names an [Obstacle]. So a crash or a lost
/// response needs no handling of its own. What the list cannot tell is in the [IntentFile].
/// [Replacement] says when a member whose data is lost may remove its former entry.
/// [ReplicaMemory] checks a replica, and [JoinReport] tells operators what a learner is doing.
///
/// Before each step, the member syncs its intent, and it asks for a vote only with that record. It
/// removes its former entry by id, and never answers as the former member.
///
/// Not here: the rules by which the cluster accepts a change (`kv.member.cluster`).
package kv.server.join;
