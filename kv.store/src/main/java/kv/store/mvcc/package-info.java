/// The multi-version store: applies log entries and serves reads of published states.
///
/// Read [MvccStore] first (ownership, invariants, start), then [WriteTxn] (one entry of the log),
/// [ReadView] (one published state) and [TxnRunner] (etcd's transactions, in both). [Changes]
/// changes keys; [Compactor] removes history; [RequestChecks] validates requests before they are
/// proposed.
///
/// Deliberately not here: the index (kv.store.index), rows (kv.store.rows), ranges
/// (kv.store.range), engine commits (kv.store.engine), leases' deadlines, alarms, permissions and
/// quota (kv.member).
package kv.store.mvcc;
