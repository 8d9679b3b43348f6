/// The target of the continuous backup with its faults, and the checks of what members store there.
///
/// Read [FailingTarget][kv.simulation.backup.FailingTarget] first, and then
/// [BackupChecker][kv.simulation.backup.BackupChecker], which restores from it.
///
/// Not here: the model with which restores are compared (kv.simulation.checker).
package kv.simulation.backup;
