/// Module descriptor for LZ4, which compresses backups and whose hash functions MapDB uses.
module org.lz4.java {
    requires jdk.unsupported;

    exports net.jpountz.lz4;
    exports net.jpountz.util;
    exports net.jpountz.xxhash;
}
