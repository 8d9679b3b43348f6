/// The target of the continuous backup with its faults, and the checks of what members store there.
///
/// Read [Site][kv.simulation.backup.Site] first, and then
/// [HealthChecker][kv.simulation.backup.HealthChecker], which restores from it.
///
/// Not here: the model with which restores are compared (kv.simulation.checker).
package kv.simulation.backup;
