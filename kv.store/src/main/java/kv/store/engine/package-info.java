/// The work of the thread `kvd-engine`: committing sealed batches, removing compacted rows and
/// taking snapshots; also etcd's hashes of the stored rows.
///
/// Read [EngineCommitter] (one iteration of the thread's loop), then [CompactionPass] and
/// [CompactionIndexWalk] (the rows that a compaction deletes, and its [CompactionDigest]), then
/// [KvHasher] and [StateHash] (etcd's hashes).
///
/// Not here: scheduling of the thread (kv.member), the order of compactions (kv.store.mvcc), and
/// the content of batches (kv.store.rows).
package kv.store.engine;
