/// Whether the data of a cluster is safe: its continuous backup, and damage that members report.
///
/// Start with [DataSafety], which asks the members. [BackupStatus] judges the age of the backup.
/// [GraveAction] lists what the tools ask about before they do it.
///
/// Not here: the state of members and alarms (`kv.client.cluster`).
package kv.client.safety;
