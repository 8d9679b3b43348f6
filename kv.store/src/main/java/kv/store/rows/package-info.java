/// Rows that are applied but not yet committed to the engine, and the lookup of a revision's row.
///
/// [PendingBatch] holds the rows of consecutive revisions; [PendingBatches] is the queue of batches
/// that are not committed yet; [EngineBatch] is one commit: a batch or a compaction step.
/// [RowSource] finds a revision's row in batches, [ValueCache] or engine. [TableRows] keeps the
/// small tables in memory. [RevisionParts] divides a revision that is larger than a batch, and
/// [UnfinishedRevision] hides and deletes the parts that a crash has left.
///
/// Memory for users' data: one open and two sealed batches, each sealed at `SealLimits.sizeBytes`
/// ([PendingBatches]), and the cache, whose size is `MvccOptions.valueCacheBytes` ([ValueCache]).
///
/// Deliberately not here: which revisions exist (kv.store.index) and what they mean
/// (kv.store.mvcc).
package kv.store.rows;
