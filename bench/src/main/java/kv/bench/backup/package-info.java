/// Measures what the continuous backup costs a member, and how long its restore takes. Read
/// [BackupCommand][kv.bench.backup.BackupCommand] first.
package kv.bench.backup;
