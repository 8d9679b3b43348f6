/// The conformance tests for backup targets, and a target for tests of their users.
///
/// A plugin's test extends [BackupTargetContract]. [MemoryTarget] keeps objects on the heap.
///
/// Not here: tests of the format of backups, which no target knows.
package kv.tck.backup;
