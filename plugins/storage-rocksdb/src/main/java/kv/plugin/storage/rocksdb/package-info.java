/// The RocksDB engine.
///
/// [kv.plugin.storage.rocksdb.RocksProvider] opens a directory;
/// [kv.plugin.storage.rocksdb.RocksEngine] implements the contract;
/// [kv.plugin.storage.rocksdb.RocksReads] contains the reads of the engine and its snapshots;
/// [kv.plugin.storage.rocksdb.BatchBytes] encodes a commit into a buffer that is passed with one
/// JNI call, and [kv.plugin.storage.rocksdb.LargeBatch] passes one with large values;
/// [kv.plugin.storage.rocksdb.BlobCleaning] frees the space of deleted large values;
/// [kv.plugin.storage.rocksdb.RocksSettings] contains the tuning parameters with their reasons.
///
/// Durability: without RocksDB's own log a commit lives in its memory tables until they are
/// flushed. All tables are flushed together (atomic flush), so after a crash the directory contains
/// all commits up to a certain one. The rest is replayed from the member's log. `sync` is such a
/// flush.
///
/// RocksDB keeps values from 4 KB on in blob files, so merging its tables moves only references. A
/// blob file is deleted with its last value. When a sync finds that 40 % of the files are deleted
/// values, or that there are many small blob files, `BlobCleaning` moves the live values out of the
/// oldest ones, in steps. So a value is written once if values die in order, and about 1.5 times if
/// they die at random.
package kv.plugin.storage.rocksdb;
