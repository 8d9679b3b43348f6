package kv.plugin.storage.rocksdb;

/// The sizes that bound the work on RocksDB's files. All derive from the size of one file, so that
/// tests reach with megabytes what takes a server gigabytes.
///
/// @param fileBytes size of a table file and of a blob file
record FileSizeScale(long fileBytes) {

    /// The sizes in production. Files are as small as those of flushes, because a sync of the
    /// member's log may have to wait while the disk syncs or discards a whole file.
    static final FileSizeScale PRODUCTION = new FileSizeScale(8L << 20);

    /// The total size of table files that fits in one level. A larger store gets a second level
    /// above it.
    long levelBytes() {
        return 16 * fileBytes;
    }

    /// The maximum number of bytes that a merge of two levels writes, or a cleaning moves, before
    /// it frees files.
    long stepBytes() {
        return 8 * fileBytes;
    }

    /// Files below this size are worth merging, because each may stay open.
    long smallFileBytes() {
        return fileBytes / 32;
    }

    /// The size at which RocksDB's manifest is written anew, after about 2,000 flushes.
    long manifestBytes() {
        return fileBytes / 8;
    }

    /// The size of a segment of the member's log, which may be on the same disk.
    long walSegmentBytes() {
        return 8 * fileBytes;
    }

    /// The free space with which all work proceeds in steps of full size.
    long workingSpaceBytes() {
        return levelBytes() + walSegmentBytes();
    }
}
