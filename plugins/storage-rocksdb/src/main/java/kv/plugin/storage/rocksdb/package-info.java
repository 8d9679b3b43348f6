/// The RocksDB engine.
///
/// [kv.plugin.storage.rocksdb.RocksProvider] opens a directory;
/// [kv.plugin.storage.rocksdb.RocksEngine] implements the contract;
/// [kv.plugin.storage.rocksdb.RocksReads] contains the reads of the engine and its snapshots;
/// [kv.plugin.storage.rocksdb.ConcurrentGets] overlaps those that wait for the disk;
/// [kv.plugin.storage.rocksdb.BatchBytes] encodes a commit into a buffer that is passed with one
/// JNI call, and [kv.plugin.storage.rocksdb.LargeBatch] passes one with large values;
/// [kv.plugin.storage.rocksdb.SpaceReclaimer] gives the space of deleted rows back;
/// [kv.plugin.storage.rocksdb.RocksSettings] contains the tuning parameters with their reasons.
///
/// Durability: without RocksDB's own log a commit lives in its memory tables until they are
/// flushed. All tables are flushed together (atomic flush), so after a crash the directory contains
/// all commits up to a certain one. The rest is replayed from the member's log. `sync` is such a
/// flush.
///
/// RocksDB keeps values from 4 KB on in blob files, so merging its tables moves only references.
/// Space comes back in two stages, which `SpaceReclaimer` looks at after the start and after each
/// sync:
///
/// 1. A deletion is merged with its row, which then no longer counts as in use. Up to 128 MB of
///    tables RocksDB does that after each flush. With more, deletions wait in an upper level, until
///    `DeletedBytesEstimator` finds that their rows weigh an eighth of the size in use.
/// 2. A blob file is deleted with its last value. When 40 % of the files are deleted values, or
///    there are many small blob files, `BlobCleaning` moves the live values out of the oldest ones.
///    So a value is written once if values die in order, and about 1.5 times if they die at random.
///
/// `FileSizeScale` bounds the steps of both. On a disk that is nearly full, the cleaning begins
/// earlier and takes smaller steps (`DiskHeadroom`). If none fits, it reports that and keeps
/// trying. It also begins earlier when the files near the target size, which the server derives
/// from its quota.
///
/// In all tables, `SparseFileMerger` rewrites the files that RocksDB never merges because they
/// overlap no others.
package kv.plugin.storage.rocksdb;
