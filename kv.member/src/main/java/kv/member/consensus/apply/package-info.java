/// Applies committed log entries to the replicated state:
///
/// 1. [ApplyLoop] takes entries in log order.
/// 2. [CommandApplier] applies each command to the store or the membership, as its row in
///    [CommandKind] defines.
/// 3. [PendingResponses] holds the responses back until the new state is published.
/// 4. [EngineLoop] commits the changes to the storage engine later, on its own thread.
///
/// [GrowthCost] estimates how much data a command adds, for the quota and the `NOSPACE` alarm.
/// [CommandMeter] measures how long each command takes.
///
/// Read [ApplyLoop] first. The effect of an entry never depends on a clock, so every member that
/// applies the same entries has the same state.
package kv.member.consensus.apply;
