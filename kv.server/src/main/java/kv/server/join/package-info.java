/// How a member with `--join` gets into a running cluster by itself, as a client of etcd's member
/// API.
///
/// Read [JoinCoordinator] first. Before the member has a log, [JoinAdmission] adds it as a learner;
/// once it runs, [LearnerPromotion] has it promoted. [JoinRetryLoop] drives both: each round begins
/// with a linearizable list of members, and takes one step or throws a [JoinObstacle]. So a crash
/// or a lost response needs no special handling. The [JoinIntentFile] records what the list cannot
/// show. [ReplacementCheck] decides when a member whose data is lost may remove its former entry.
/// [JoinReport] reports a learner's state to operators, and [LearnerWaitLog] logs what a learner
/// without a promotion waits for.
///
/// A new member must not hurt the cluster. [JoinCapacityCheck] refuses it if its memory or its
/// quota is too small, and [LeaderSettings] warns of other differences. The member requests its
/// promotion only when [IncomingStreams] shows that the leader reaches it. For a member with data,
/// [JoinClusterCheck] reports a `--join` that names another cluster. [LearnerRestartLimit] keeps a
/// failing learner out of a restart loop.
///
/// Before each step, the member syncs its intent, and it asks for a vote only with that record. It
/// removes its former entry by id, and never answers as the former member.
///
/// Not here: the rules by which the cluster accepts a change (`kv.member.cluster`).
package kv.server.join;
