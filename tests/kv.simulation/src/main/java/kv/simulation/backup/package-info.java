/// The target of the continuous backup with its faults, and the checks of what members store there.
///
/// Read [BackupSite][kv.simulation.backup.BackupSite] first, and then
/// [HealthChecker][kv.simulation.backup.HealthChecker], which restores from it.
///
/// `BackupSimulationTest` has two runs for each seed. One adds a continuous backup with a failing
/// target to a simulated cluster, and compares restores to random revisions with the model.
///
/// In the other run, three clusters write to one URL in turn. Each of the first two loses all its
/// disks, and the next starts empty or is restored. The target also loses, truncates and hides
/// objects, members start with another clock, key or retention, and the date jumps by hours.
/// Restores run the command `kvd backup restore`. These rules are checked:
///
/// - `HealthChecker`: if a member reports health after any step, the restore gives that revision or
///   a later one. It may stop or warn instead, if it names `--history` and a restore with that flag
///   succeeds.
/// - `RestoreOperator`: each restore equals the model; the default never chooses a cluster that was
///   founded empty beside an earlier backup.
/// - `RestoreTimeChecker`: a restore to a time has no later write, and misses no earlier one
///   without a warning, up to the error of the clocks.
/// - `DeletionChecker`: no deletion loses a moment within the retention, or touches a history from
///   which the cluster does not descend.
/// - `MemberTarget`: a member that has listed an encrypted backup stores nothing unencrypted; a
///   shorter retention applies only after the earlier one has passed.
///
/// In `ContradictedBackupTest`, one member has wrong data, and `WithdrawalChecker` requires that no
/// restore returns them once a majority has contradicted that member.
///
/// A member *reports health* if it shows a restorable revision, and neither an error nor different
/// data. A leader finds damage only when it checks the backup, so the checker repeats a failed
/// restore without recent damage and with all keys. For a missing object, that excuse ends at the
/// next election. For all damage and for the leader's keys, it ends when the leader has since
/// reported health for a whole snapshot interval, without a pause or a slow request. When the
/// faults end, the backup must be healthy without an excuse within two minutes.
///
/// Not here: the model with which restores are compared (kv.simulation.checker).
package kv.simulation.backup;
