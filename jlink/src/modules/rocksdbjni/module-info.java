/// Module descriptor for RocksDB. Its native library is in the folder `lib` of the image, not in
/// the jar.
module rocksdbjni {
    requires java.logging;

    exports org.rocksdb;
    exports org.rocksdb.util;

    opens org.rocksdb to kv.plugin.storage.rocksdb; // see CleaningOptions
}
