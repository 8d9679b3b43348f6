/// The multi-version store: applies log entries and serves reads of published states.
///
/// Read [MvccStore] first (ownership, invariants, start), then [WriteTxn] (one entry of the log),
/// [ReadView] (one published state) and [TxnRunner] (etcd's transactions, in both). [Changes]
/// changes keys; [Compactor] removes history; [RequestChecks] validates requests before they are
/// proposed.
///
/// A compaction costs a walk through the index, and a deletion for each dead row
/// (`CompactionPass`).
///
/// 1. `kvd-engine` finds the dead versions in the index. It also sums up the checksums of the
///    others, which the index has for each row, to the *digest* that members compare.
/// 2. It deletes their rows in ascending order, so a put goes before its tombstone.
/// 3. `kvd-apply` removes the versions from the index. That comes last, so that after a crash a
///    saved index still knows the rows that are left.
///
/// Only the rows of the previous compact revision are read, because the index lacks their
/// tombstones. etcd's hash of a compaction needs all rows, so it is computed only where it is
/// compared.
///
/// Deliberately not here: the index (kv.store.index), rows (kv.store.rows), ranges
/// (kv.store.range), engine commits (kv.store.engine), leases' deadlines, alarms, permissions and
/// quota (kv.member).
package kv.store.mvcc;
