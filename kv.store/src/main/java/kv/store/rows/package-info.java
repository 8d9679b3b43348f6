/// Rows that are applied but not yet committed to the engine, and the lookup of a revision's row.
///
/// [PendingBatch] holds the rows of consecutive revisions; [PendingBatches] is the queue of batches
/// that are not committed yet; [EngineBatch] is one commit: a batch or a compaction step.
/// [RowSource] finds a revision's row in batches, [ValueCache] or engine. [TableRows] keeps the
/// small tables in memory. [RevisionSplitter] divides a revision that is larger than a batch, and
/// [UnfinishedRevision] hides and deletes the parts that a crash has left.
///
/// Memory for users' data: one open and two sealed batches, each sealed at `SealLimits.sizeBytes`
/// ([PendingBatches]), and the cache, whose size is `MvccOptions.valueCacheBytes` ([ValueCache]).
///
/// A small entry can change millions of keys. Keys are looked up a few at a time, and once the rows
/// of an entry fill a batch, they go to the engine in *parts* while kvd-apply continues.
///
/// - Only rows of table `key` go early. The entry's other changes and its index are in the last
///   part, so one ordinary commit makes it count, on any engine.
/// - The first part marks the revision as unfinished, and the last one removes the mark. After a
///   crash, the start, snapshots and tools do not see rows from the marked revision on. They are
///   deleted before the next commit, and the log applies the entry again.
/// - The entry is published after its last commit. Until then readers get views of the previous
///   revision on the changing index, so the leaves that it replaces can be collected. Watchers read
///   its events from storage.
///
/// Where an entry is divided depends on the member's memory, and changes nothing in the result.
/// A part has a quarter of the share `batches`.
///
/// Deliberately not here: which revisions exist (kv.store.index) and what they mean
/// (kv.store.mvcc).
package kv.store.rows;
