/// Clients that compete for a lock, cancel their calls and retry at other members. Each is a
/// [LockClient], and the [LockJudge] counts what they see. [HandoversCommand] measures speed.
package kv.bench.locks;
