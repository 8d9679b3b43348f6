/// Checkers for the guarantees of a cluster. They do not depend on how a member works.
///
/// Start with [CommittedLog] (the committed entries and the resulting state, a [Model]), then
/// [RaftChecker] (leaders, logs, votes), [ClientChecker] (linearizable responses), [WatchChecker]
/// (complete and ordered events) and [LeaseChecker] (no lease expires early). Each checker compares
/// what it observes with everything observed earlier in the run.
///
/// After every step, these rules are checked:
///
/// - `RaftChecker`: one leader per term; one vote per member and term, and only for a complete log;
///   log matching; a leader has all entries committed before its term, and commits by counting
///   replicas only entries of its own term.
/// - `CommittedLog`: all members apply the same entry at an index, in order and without gaps; the
///   result equals that of a simple model, which also decides on permissions; no write takes effect
///   twice; snapshots contain exactly what was committed.
/// - `SameDataChecker`: members that have applied the same entries have the same revision, users
///   and rules of apply.
/// - `KeyComparisonChecker`: members with the same data report no difference of their live keys.
/// - `ClientChecker`: each response equals the model's at its revision, and is not older than any
///   response sent before the request (linearizability).
/// - `WatchChecker`: every event exactly once and in order, and progress up to the last compaction.
/// - `AbandonedRequestChecker`: no member proposes a put or a change of members after its client
///   has cancelled it, or its deadline has passed.
/// - `LockChecker`: a lock or an election has one holder, whose key stays until it is released.
/// - `PromptWatcher`: no compaction cancels a watcher whose client reads at once, unless its member
///   received a snapshot or was short of memory.
/// - `MemoryChecker`: a replay needs no more memory for data than the original run, no member much
///   more than its share, and none raises `NOSPACE`.
/// - `CompactionChecker`: a compaction has the same digest at all members and leaves no dead row,
///   with and without etcd's hash. Members also verify their rows every second.
/// - `LeaseChecker`: no lease ends before the time promised to its client.
/// - `LeaseTimeChecker`: a renewal counts from its arrival at the leader; without one, the leader
///   proposes the revocation promptly; none succeeds after that, or after a committed revocation.
package kv.simulation.checker;
