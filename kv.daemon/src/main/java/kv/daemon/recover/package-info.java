/// The command `kvd recover`, which turns a stopped voter or replica into a new cluster.
///
/// [RecoverCommand][kv.daemon.recover.RecoverCommand] has the flags and the order of the steps,
/// `SurvivorCheck` decides whether the old data can be used, `BackupComparison` whether the backup
/// has newer data, and `RecoveryTarget` guards the new directories.
///
/// Not here: the writing of the new member (kv.daemon.backup), and `--force-new-cluster`
/// (kv.member.consensus).
package kv.daemon.recover;
