/// `--auto-compaction-mode space`: keeps as much history as fits.
///
/// [SpaceCompactionMode] connects the parts. Members report their quota and memory in `/version` on
/// the peer port ([SpaceUsage]). While one is nearly used, the leader's [SpaceCompactionSchedule]
/// compacts a step of the oldest history. It chooses the step by weight, the size without
/// compression, so no step frees too much. A [UsageTracker] assumes that the step has freed its
/// whole weight, until the member reports that its engine has released the space. Meanwhile only
/// new writes cause another step.
///
/// Each member clears only the alarm that it has raised itself ([LocalNoSpaceAlarm]). A member that
/// is silent or reports no quota blocks nothing, because it raises its own alarm if it is full.
///
/// Not here: proposals (kv.member.upkeep), weights (kv.store.engine), quota (kv.member.service).
package kv.member.upkeep.space;
