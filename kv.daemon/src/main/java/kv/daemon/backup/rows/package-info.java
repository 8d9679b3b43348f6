/// What the tools do with an [invalid row][kv.store.schema.InvalidRow] in a snapshot.
///
/// Read [InvalidRowPolicy] first: it refuses, repairs or keeps such rows. [RepairedRows] shows a
/// state without them.
///
/// Not here: which rows are valid, and what a repair writes (kv.store.schema).
package kv.daemon.backup.rows;
