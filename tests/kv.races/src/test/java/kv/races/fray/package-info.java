/// Runs a scenario under Fray in a process of its own, with or without a planted bug. Start
/// with [FrayRuntime], which starts an [Explorer]. The scenarios are in `kv.races.scenario`.
package kv.races.fray;
