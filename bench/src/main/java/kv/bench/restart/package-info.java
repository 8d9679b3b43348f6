/// Measures how fast a member serves in the first seconds after its restart.
///
/// Start with [RestartCommand]. The load generator is in `kv.bench.load`, and the rolling restart
/// of all members in `kv.bench.production`.
package kv.bench.restart;
