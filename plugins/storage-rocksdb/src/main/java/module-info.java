/// The default storage engine, over RocksDB: one column family for each table, and one atomic write
/// for each commit. RocksDB's write-ahead log is off, because kvd's log already contains the
/// commits.
///
/// Read `RocksProvider`, then `RocksEngine`, then `RocksSettings`.
///
/// The native library for the platform is in `lib/` of the image, where it is loaded without a
/// temporary file.
module kv.plugin.storage.rocksdb {
    // For the size of the memory.
    requires jdk.management;
    requires kv.api;
    // RocksDB has no module descriptor, so it is an automatic module on the module path. The image
    // adds a descriptor.
    requires rocksdbjni;

    // The default engine, which `--storage-engine rocksdb` selects.
    provides kv.api.spi.storage.StorageProvider
            with kv.plugin.storage.rocksdb.RocksProvider;
}
